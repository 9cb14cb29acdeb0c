import { expect, onTestFinished, test, vi } from 'vitest';
import { addressesOf, isForMany, isHere, loopbackOr } from '../../../src/wire/own-addresses.ts';

const each = (address: string, family: 'IPv4' | 'IPv6' = 'IPv4', internal = false) => ({ address, family, internal, netmask: '', mac: '', cidr: null, scopeid: 0 });
const LOOPBACK = { lo: [each('127.0.0.1', 'IPv4', true), each('::1', 'IPv6', true)] };
const LAPTOP = { ...LOOPBACK, wifi: [each('192.168.1.5'), each('fe80::1', 'IPv6'), each('2001:db8::5', 'IPv6')], cable: [each('10.1.2.3')], none: [each('169.254.3.4')] };

test('what listens at one address is there', () => {
  expect(addressesOf('192.168.1.5', 7, LAPTOP)).toEqual(['192.168.1.5:7']);
  expect(addressesOf('::1', 7, LAPTOP)).toEqual(['[::1]:7']);
});

test('what listens everywhere can be reached at each address that others can use', () => {
  expect(addressesOf('0.0.0.0', 7, LAPTOP)).toEqual(['192.168.1.5:7', '10.1.2.3:7']);
  expect(addressesOf('::', 7, LAPTOP)).toEqual(['[2001:db8::5]:7']);
});

test('a network that may exist in this machine alone comes last', () => {
  const windows = { 'vEthernet (WSL)': [each('172.28.0.1')], 'Wi-Fi': [each('192.168.1.5')] };
  expect(addressesOf('0.0.0.0', 7, windows)).toEqual(['192.168.1.5:7', '172.28.0.1:7']);
  const linux = { docker0: [each('172.17.0.1')], wlp2s0: [each('192.168.1.5')], tun0: [each('10.8.0.2')] };
  expect(addressesOf('0.0.0.0', 7, linux)[0]).toBe('192.168.1.5:7');
});

test('without a network, only this machine is left', () => {
  expect(addressesOf('0.0.0.0', 7, LOOPBACK)).toEqual(['127.0.0.1:7']);
});

test.each(['lxdbr0', 'incusbr0', 'mpqemubr0', 'flannel.1'])('%s comes after the network of the room', (name) => {
  expect(addressesOf('0.0.0.0', 7, { [name]: [each('10.5.5.1')], ...LAPTOP })[0]).toBe('192.168.1.5:7');
});

test('a link-local address of IPv6 is never named: without the name of a card nobody can use it', () => {
  expect(addressesOf('::', 7, { ...LOOPBACK, wifi: [each('fe80::1', 'IPv6')] })).toEqual(['[::1]:7']);
});

test('so does a VPN whose name we do not know, and a virtual card with an ordinary name', () => {
  const odd = { cscotun0: [each('10.8.0.2')], 'Ethernet 2': [{ ...each('192.168.56.1'), mac: '0a:00:27:00:00:05' }] };
  expect(addressesOf('0.0.0.0', 7, { ...odd, ...LAPTOP })[0]).toBe('192.168.1.5:7');
});

test('a cable without a router is named before a virtual card', () => {
  const cards = { docker0: [each('172.17.0.1')], eth0: [each('169.254.3.4')] };
  expect(addressesOf('0.0.0.0', 7, cards)).toEqual(['169.254.3.4:7', '172.17.0.1:7']);
});

test.each(['nordlynx', 'wlan0'])('a cable without a router is named beside %s, too', (name) => {
  const cards = { eth0: [each('169.254.3.4')], [name]: [each('10.5.0.2')] };
  expect(addressesOf('0.0.0.0', 7, cards)).toEqual(['10.5.0.2:7', '169.254.3.4:7']);
});

test('of two real cards the one with the default route comes first, and a VPN stays last', () => {
  const cards = { tun0: [each('10.8.0.2')], eth0: [each('10.1.2.3')], wlan0: [each('192.168.1.5')] };
  expect(addressesOf('0.0.0.0', 7, cards, ['tun0', 'wlan0'])).toEqual(['192.168.1.5:7', '10.1.2.3:7', '10.8.0.2:7']);
});

test.each(['Беспроводная сеть', 'vEthernet (External)'])('%s comes before the card of VirtualBox', (name) => {
  const box = { 'Ethernet 2': [{ ...each('192.168.56.1'), mac: '0a:00:27:00:00:05' }] };
  expect(addressesOf('0.0.0.0', 7, { ...box, [name]: [each('192.168.1.5')] })[0]).toBe('192.168.1.5:7');
});

test('others cannot reach the card of Docker, but they may reach a VPN', () => {
  const cards = { docker0: [each('172.17.0.1')], tailscale0: [each('100.64.0.1')] };
  expect(['172.17.0.1:7', '100.64.0.1:7'].map((address) => isHere(address, cards))).toEqual([true, false]);
});

test.each([['172.24.81.7', true], ['192.168.1.5', false]])('in WSL, is %s for this machine only? %s', (address, is) => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('WSL_DISTRO_NAME', 'Ubuntu').stubEnv('CODESPACES', undefined);
  expect(isHere(`${address}:7`, { eth0: [each(address)] })).toBe(is);
});

test.each([{ mac: '02:50:41:00:00:01' }, { netmask: '255.255.255.255' }])('a VPN is known by %j', (sign) => {
  const vpn = { 'Ethernet 2': [{ ...each('10.249.12.144'), ...sign }] };
  expect(addressesOf('0.0.0.0', 7, { ...vpn, ...LAPTOP }, [])[0]).toBe('192.168.1.5:7');
});

test.each([['::0', '::'], ['0:0:0:0:0:0:0:1', '::1'], ['fe80::1%lo', 'fe80::1%lo']])('--host %s is %s', async (typed, host) => {
  expect(await loopbackOr(typed)).toBe(host);
});

test('--host with the name of a network card is its address', async () => {
  expect(await loopbackOr('WiFi', LAPTOP)).toBe('192.168.1.5');
});

test.each([
  ['bridge100', '192.168.64.1', true],
  ['bridge100', '192.168.2.1', false],
  ['mpqemubr0', '10.97.1.1', true],
  ['enp0s3', '10.0.2.15', true],
  ['eth0', '100.115.92.201', true],
  ['cni0', '10.42.0.1', true],
])('is %s at %s for this machine only? %s', (name, address, is) => {
  expect(isHere(`${address}:7`, { [name]: [each(address)] })).toBe(is);
});

test('in WSL, a card of Hyper-V leads only to Windows, whatever its address', () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('WSL_DISTRO_NAME', 'Ubuntu');
  expect(isHere('192.168.80.7:7', { eth0: [{ ...each('192.168.80.7'), mac: '00:15:5d:01:02:03' }] })).toBe(true);
});

test('an address for many machines is no address of this one', () => {
  const cards = { wifi: [{ ...each('192.168.2.255'), netmask: '255.255.254.0' }] };
  const hosts = ['192.168.3.255', '224.0.0.1', '192.168.2.255', '0.0.0.0'];
  expect(hosts.map((host) => isForMany(host, cards))).toEqual([true, true, false, false]);
});

test.each([
  ['br0', 'enp0s8', ['br0']],
  ['lan', 'enp0s8', ['lan']],
  ['以太网', 'Radmin VPN', []],
  ['Беспроводная сеть', 'Mullvad', []],
  ['Conexión de área local', 'ProtonVPN', []],
])('%s comes before %s', (real, other, routed) => {
  const cards = { [other]: [each('10.1.2.3')], [real]: [each('192.168.1.20')] };
  expect(addressesOf('0.0.0.0', 7, cards, routed)[0]).toBe('192.168.1.20:7');
});
