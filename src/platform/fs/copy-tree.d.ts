export function copyTree(from: string, to: string, isWanted?: (from: string, to: string) => boolean): void;
