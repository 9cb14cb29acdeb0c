export function withoutFences(markdown: string): string;
