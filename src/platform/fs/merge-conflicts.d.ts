export const CONFLICT: string;
export function tellTornFile(text: string): string | undefined;
