export const PHYSICAL: RegExp;
export function isTunnel(card: { readonly mac: string; readonly netmask: string }): boolean;
