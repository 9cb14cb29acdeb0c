// @ts-check
// Plain JavaScript: doctor needs it where TypeScript cannot be loaded.

/**
 * Wi-Fi and cables. VPNs have too many names to list, so a name that we do not know comes after these.
 * A name in another script was given by Windows, and not by a program.
 */
export const PHYSICAL = /^(wl|wi-?fi|en|eth|bond|br\d|[^ -~])/i;
/** On Windows, a VPN (Cisco, GlobalProtect, FortiClient, TAP) may be "Ethernet 2". Others have no hardware address. */
const TUNNEL_MAC = /^(00:05:9a|02:50:41|00:09:0f|00:ff|00:00:00)/i;

/**
 * A network that has room for one machine is the end of a tunnel, too.
 * @param {{ mac: string, netmask: string }} address
 */
export function isTunnel({ mac, netmask }) {
  return TUNNEL_MAC.test(mac) || netmask === '255.255.255.255';
}
