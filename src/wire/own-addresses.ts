import { lookup } from 'node:dns/promises';
import { readFileSync } from 'node:fs';
import { networkInterfaces, type NetworkInterfaceInfo } from 'node:os';
import { isIPv4, isIPv6, SocketAddress } from 'node:net';
import { isTunnel, PHYSICAL } from './network-interfaces.js';
import type { Address } from './transport.ts';

type Interfaces = NodeJS.Dict<NetworkInterfaceInfo[]>;

/** Listening at one of these is listening at all addresses of the machine. */
const ALL = ['0.0.0.0', '::'];

export function addressOf(host: string, port: number): Address {
  return isIPv6(host) ? `[${host}]:${port}` : `${host}:${port}`;
}

/** Networks that exist inside of one machine, or of one company, by the names that systems give them. */
const VIRTUAL = /vpn|^(veth|vethernet|docker|br-|virbr|vmnet|vmware|virtualbox|vbox|hyper-v|wsl|utun|tun|tap|wg|tailscale|zt|zerotier|bridge|ham|ppp|llw|awdl|lxc|lxd|incus|mpqemu|flannel|podman|cni)/i;
/** Cards that lead only to the containers and virtual machines of this computer. */
const INWARD =
  /^(docker|br-[\da-f]{12}|(vir|lxc|lxd|incus|mpqemu)br|podman|cni|vmnet|vmware|vboxnet|vethernet \((wsl|default))/i;
const VIRTUALBOX_MAC = /^0a:00:27/i;
/** What VirtualBox and QEMU give every guest by default. */
const GUEST_BEHIND_NAT = '10.0.2.15';
const HYPER_V_MAC = /^00:15:5d/i;
/** ChromeOS keeps its Linux in this network. */
const IN_CHROME_OS = '100.115.92.';

type Card = NetworkInterfaceInfo & { readonly name: string };

/** A card takes such an address when no router gives it one, as with a cable between two laptops. */
function isLinkLocal({ address }: Card): boolean {
  return address.startsWith('169.254.');
}

/** A link-local address comes after a card whose name we do not know, and before a virtual one. */
function doubtAbout(card: Card, routed: readonly string[]): number {
  // The default route speaks for a name that we do not know, but not for a VPN, which often has it.
  const isReal = PHYSICAL.test(card.name) || routed.includes(card.name);
  const ofName = VIRTUAL.test(card.name) ? 2 : Number(!isReal);
  return ofName + (isTunnel(card) ? 2 : 0) + (isLinkLocal(card) ? 1.5 : 0) + (isInward(card) ? 3 : 0);
}

function isInward({ name, mac, address }: Card): boolean {
  const { WSL_DISTRO_NAME, REMOTE_CONTAINERS, CODESPACES } = process.env;
  // WSL may also share the addresses of Windows, and those can be reached.
  const isOfGuest = /^172\.(1[6-9]|2\d|3[01])\./.test(address) || HYPER_V_MAC.test(mac);
  const isGuest = (WSL_DISTRO_NAME ?? REMOTE_CONTAINERS) !== undefined && isOfGuest;
  // Where a network has only IPv6, a machine gives itself such an address (RFC 7335).
  const isMadeUp = address.startsWith('192.0.0.');
  // With another address, such a bridge of macOS may be Internet Sharing, which others can reach.
  const isForMachines = VIRTUALBOX_MAC.test(mac) || (name.startsWith('bridge') && address.startsWith('192.168.64.'));
  const isBehindNat = address === GUEST_BEHIND_NAT || address.startsWith(IN_CHROME_OS);
  const isBehindHost = isGuest || isBehindNat || CODESPACES === 'true';
  return INWARD.test(name) || isForMachines || isBehindHost || isMadeUp;
}

function cardsOf(interfaces: Interfaces): Card[] {
  return Object.entries(interfaces).flatMap(([name, list = []]) => list.map((each) => ({ ...each, name })));
}

/** An address that only this machine can reach. */
export function isHere(address: Address, interfaces: Interfaces = networkInterfaces()): boolean {
  if (/^(127\.|\[::1\]|localhost:)/i.test(address)) return true;
  const port = Number(address.split(':').at(-1));
  return cardsOf(interfaces).some((card) => isInward(card) && addressOf(card.address, port) === address);
}

/**
 * On many systems, the machine's own name means loopback. Then this is that address, so that we can warn of it. The
 * name of a network card becomes its address too.
 */
export async function loopbackOr(host: string, interfaces: Interfaces = networkInterfaces()): Promise<string> {
  // An IPv6 address has many spellings, and we compare it as text.
  if (isIPv6(host) && !host.includes('%')) return new SocketAddress({ address: host, family: 'ipv6' }).address;
  if (isIPv4(host) || isIPv6(host) || host === 'localhost') return host;
  const cards = cardsOf(interfaces);
  const card = cards.find(({ name, family }) => family === 'IPv4' && name.toLowerCase() === host.toLowerCase());
  if (card !== undefined) return card.address;
  const found = await lookup(host, { family: 4 }).catch(() => undefined);
  return found?.address.startsWith('127.') === true ? found.address : host;
}

/** The system would read 192.168.15 as 192.168.0.15, and we would send to a stranger. `ip addr` adds a /24. */
export function isMistyped(host: string): boolean {
  return (/^[\d.]+$/.test(host) && !isIPv4(host)) || /\/\d+$/.test(host);
}

/** A socket can listen at a broadcast or multicast address, but an invitation to it names no machine. */
export function isForMany(host: string, interfaces: Interfaces = networkInterfaces()): boolean {
  if (!isIPv4(host)) return false;
  const broadcastOf = ({ address, netmask }: Card): string =>
    address.split('.').map((part, i) => Number(part) | (255 - Number(netmask.split('.')[i]))).join('.');
  const cards = cardsOf(interfaces);
  if (cards.some(({ address }) => address === host)) return false;
  return Number.parseInt(host) >= 224 || cards.some((card) => card.family === 'IPv4' && broadcastOf(card) === host);
}

/** The cards that have a default route. Only Linux says so in a file. */
function routedCards(): readonly string[] {
  try {
    return readFileSync('/proc/net/route', 'utf8').match(/^\S+(?=\t0{8}\t)/gm) ?? [];
  } catch {
    return [];
  }
}

/**
 * Where others may reach what listens at `host`: there, or at each address of this machine, the likeliest
 * first. Loopback counts only if there is nothing else.
 */
export function addressesOf(
  host: string,
  port: number,
  interfaces: Interfaces = networkInterfaces(),
  routed: readonly string[] = routedCards(),
): readonly Address[] {
  if (!ALL.includes(host)) return [addressOf(host, port)];
  const family = isIPv6(host) ? 'IPv6' : 'IPv4';
  const doubt = (card: Card): number => doubtAbout(card, routed);
  const routes = ({ name }: Card): number => Number(routed.includes(name));
  const likeliest = cardsOf(interfaces).toSorted((a, b) => doubt(a) - doubt(b) || routes(b) - routes(a));
  const usable = likeliest.filter((each) => each.family === family && !/^fe80:/i.test(each.address));
  const outward = usable.filter(({ internal }) => !internal);
  const hasRouter = outward.some((card) => !isLinkLocal(card) && !VIRTUAL.test(card.name));
  const named = outward.filter((card) => !hasRouter || !isLinkLocal(card) || PHYSICAL.test(card.name));
  return (named.length > 0 ? named : usable).map(({ address }) => addressOf(address, port));
}

/** What to say once the address that was chosen with `--host` has gone, as after a change of network. */
export function tellLostHost(host: string): string | undefined {
  if (!isIPv4(host) || ALL.includes(host) || host.startsWith('127.')) return undefined;
  if (Object.values(networkInterfaces()).flat().some((card) => card?.address === host)) return undefined;
  return `This machine no longer has the address ${host}, so peers cannot join. Restart with a different --host.`;
}
