// @ts-check
// Plain JavaScript: doctor needs it where TypeScript cannot be loaded.

/**
 * Matches Wi-Fi and Ethernet interfaces. VPNs have too many names to list, so unknown names rank below these. A
 * non-ASCII name is a localized Windows default, not a VPN's.
 */
export const PHYSICAL = /^(wl|wi-?fi|en|eth|bond|br\d|[^ -~])/i;
/** On Windows, a VPN (Cisco, GlobalProtect, FortiClient, TAP) may be "Ethernet 2". Others have no hardware address. */
const TUNNEL_MAC = /^(00:05:9a|02:50:41|00:09:0f|00:ff|00:00:00)/i;

/**
 * Recognizes a VPN tunnel by its MAC address or its single-host netmask.
 * @param {{ mac: string, netmask: string }} address
 */
export function isTunnel({ mac, netmask }) {
  return TUNNEL_MAC.test(mac) || netmask === '255.255.255.255';
}
