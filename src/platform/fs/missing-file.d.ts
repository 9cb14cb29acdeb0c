export function tellMissingFile(root: string, file: string): string;
export function tellMisnamed(root: string, file: string): string | undefined;
