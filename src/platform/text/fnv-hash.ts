/** FNV-1a, because Web Crypto has no synchronous hash. Stored test results depend on these exact values. */
export function fnvHash(text: string): string {
  const hash = new TextEncoder().encode(text).reduce((sum, byte) => Math.imul(sum ^ byte, 0x01000193), 0x811c9dc5);
  return (hash >>> 0).toString(16).padStart(8, '0');
}
