export function tellTornFile(text: string): string | undefined;
