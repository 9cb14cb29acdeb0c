/** Gives each address one canonical spelling, so that addresses can be compared as strings. */
import { isIPv6, SocketAddress } from 'node:net';

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

export function canonicalHost(spelling: string): string {
  const host = spelling.trim().replace(/^\[(.*)\]$/, '$1');
  if (!isIPv6(host)) return host.toLowerCase();
  // A zone, as in fe80::1%eth0, names an interface and must be kept as it is.
  const [address, ...zone] = host.split('%');
  const shortest = new SocketAddress({ address, family: 'ipv6' }).address;
  return [shortest.replace(/^::ffff:(?=\d+\.)/, ''), ...zone].join('%');
}

export function formatAddress({ host, port }: Endpoint): string {
  const canonical = canonicalHost(host);
  return isIPv6(canonical) ? `[${canonical}]:${port}` : `${canonical}:${port}`;
}

export function parseAddress(address: string): Endpoint | undefined {
  const [, host, digits] = /^(\[[^\]\s]+\]|[^/:\s]+):(\d+)$/.exec(address.trim()) ?? [];
  const port = Number(digits);
  if (host === undefined || port < 1 || port > 65_535) return undefined;
  return { host: canonicalHost(host), port };
}
