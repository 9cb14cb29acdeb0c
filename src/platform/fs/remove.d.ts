export function removeFile(file: string): void;
export function removeFolder(folder: string): void;
