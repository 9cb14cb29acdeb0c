/** Resolves host names, and chooses the addresses to listen on and to advertise. */
import { lookup } from 'node:dns/promises';
import { BlockList, isIP, isIPv4, isIPv6 } from 'node:net';
import { networkInterfaces, type NetworkInterfaceInfo } from 'node:os';
import { canonicalHost, parseAddress, type Endpoint } from '../../../src/datagram/endpoint.ts';
import { withTimeout } from './timers.ts';

export type Interfaces = readonly NetworkInterfaceInfo[];

const LOOPBACK = '127.0.0.1';
/** In milliseconds. It outlasts one lost DNS query, which resolvers typically repeat after five seconds. */
export const LOOKUP_TIMEOUT = 6_000;

export function parseSeed(seed: string): Endpoint {
  const endpoint = parseAddress(String(seed));
  if (endpoint !== undefined) return isWildcard(endpoint.host) ? { ...endpoint, host: 'localhost' } : endpoint;
  throw new TypeError(`invalid seed ${seed}: expected host:port, such as 127.0.0.1:7001 or [::1]:7001`);
}

function isWildcard(host: string): boolean {
  return host === '0.0.0.0' || host === '::';
}

export function isLoopback(ip: string): boolean {
  return ip.startsWith('127.') || ip === '::1';
}

/** The IP addresses of a host that needs no lookup. */
export function literalAddresses(host: string): string[] | undefined {
  if (isIP(host)) return [host];
  return /^localhost\.?$/.test(host) ? [LOOPBACK, '::1'] : undefined;
}

/** Returns all IP addresses of a host, IPv4 first. */
export async function resolveHost(host: string): Promise<string[]> {
  const literals = literalAddresses(host);
  if (literals !== undefined) return literals;
  const records = await lookup(host, { all: true });
  return records.toSorted((a, b) => a.family - b.family).map(({ address }) => canonicalHost(address));
}

/** Picks the IP address to listen on, preferring one that the resolved seeds mention. */
export async function chooseBindHost(host: string | undefined, seeds: readonly Endpoint[]): Promise<string> {
  const seedIps = seeds.map((seed) => seed.host);
  const candidates = host
    ? await withTimeout(resolveHost(canonicalHost(host)), LOOKUP_TIMEOUT)
    : [LOOPBACK, ...seedIps.filter(isLoopback)];
  if (candidates === undefined) throw new Error(`cannot listen on ${host}: the DNS lookup timed out`);
  return candidates.find((ip) => seedIps.includes(ip)) ?? candidates[0]!;
}

/** A socket reaches only its own address family, except on `::`, which serves both. */
export function canReach(bindHost: string, ip: string): boolean {
  return bindHost === '::' || isIPv6(bindHost) === isIPv6(ip);
}

/** The interfaces behind a wildcard. The call blocks, and returns undefined if it fails for lack of descriptors. */
export function listInterfaces(bindHost: string): Interfaces | undefined {
  if (!isWildcard(bindHost)) return [];
  try {
    return Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
  } catch {
    return undefined;
  }
}

/** Does a socket bound to `bindHost` receive what is sent to `ip`? */
export function listensOn(bindHost: string, ip: string, interfaces: Interfaces): boolean {
  if (!isWildcard(bindHost)) return bindHost === ip;
  return canReach(bindHost, ip) && (isLoopback(ip) || interfaces.some(({ address }) => address === ip));
}

/** Peers cannot send to a wildcard, so advertise an interface instead: if possible, one on a seed's subnet. */
export function advertisedHost(bindHost: string, seeds: readonly Endpoint[], interfaces: Interfaces): string {
  if (!isWildcard(bindHost)) return bindHost;
  const candidates = interfaces
    .filter(({ address }) => canReach(bindHost, address) && !address.startsWith('fe80:'))
    .toSorted((a, b) => Number(a.internal) - Number(b.internal));
  const nearSeed = candidates.find(({ cidr }) => cidr !== null && seeds.some(({ host }) => isInSubnet(host, cidr)));
  return (nearSeed ?? candidates[0])?.address ?? LOOPBACK;
}

function isInSubnet(ip: string, cidr: string): boolean {
  const [network = '', prefixLength] = cidr.split('/');
  const subnet = new BlockList();
  subnet.addSubnet(network, Number(prefixLength), isIPv4(network) ? 'ipv4' : 'ipv6');
  return subnet.check(ip, isIPv4(ip) ? 'ipv4' : 'ipv6');
}
