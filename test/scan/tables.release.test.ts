// Hosts that drop pings, and are in a table only partly or for a while. With the real fping, ip and snmpd.

import { needsLab, openLab } from '../dhcp/lab.js'
import { t } from '../support/tap.js'
import { openSite, ROUTER, startSnmpd } from './site.js'

const COMMUNITY = ['IPAM_SNMP_COMMUNITY=lab']
const DROP_PINGS = ['sh', '-c', 'echo 1 > /proc/sys/net/ipv4/icmp_echo_ignore_all']

t.setTimeout(180_000)
t.jobs = 3

t.test('a router has only IPv6 in its newer table', needsLab('fping', 'snmpd'), async t => {
  const lab = await openLab(t)
  const { scan } = await openSite(lab)
  await lab.router.ip(
    'route add blackhole 10.64.1.0/24',
    'neigh replace 10.64.1.4 lladdr 02:00:00:00:00:04 dev e2 nud reachable',
    'ntable change name ndisc_cache dev e2 base_reachable 3600000',
    'neigh replace 2001:db8::7 lladdr 02:00:00:00:00:07 dev e2 nud reachable',
  )
  await startSnmpd(lab, [
    'view split included .1.3.6.1.2.1.4',
    // The mask leaves column and interface open, and the last number says IPv4.
    'view split excluded .1.3.6.1.2.1.4.35.1.0.0.1 ff:90',
    'rocommunity lab 10.1.0.0/24 -V split',
  ])
  const { code, output } = await scan(
    `10.64.1.0/29 2001:db8::/64 --router ${ROUTER} --dry-run`,
    COMMUNITY,
  )
  t.equal(code, 0)
  t.match(output, /10\.64\.1\.4 +02:00:00:00:00:04/)
  t.match(output, /2001:db8::7 +02:00:00:00:00:07/)
})

t.test('a slow scan sees who is stale again at its end', needsLab('fping'), async t => {
  const lab = await openLab(t)
  const { scan, scanner } = await openSite(lab)
  await (await lab.addHost('a', '10.1.0.2/24')).run(DROP_PINGS)
  // Reachable for 10 to 30 s. The pings and the wait after them take 36 s more.
  await scanner.ip('ntable change name arp_cache dev e0 base_reachable 20000')
  const { code, output } = await scan('10.1.0.0/27 --interval 950 --dry-run')
  t.equal(code, 0)
  t.match(output, /10\.1\.0\.2 +\S{17}/)
})

t.test('a host that the router has as stale is waited for', needsLab('fping', 'snmpd'), async t => {
  const lab = await openLab(t)
  const { scan } = await openSite(lab)
  const shy = await lab.addHost('far', '10.3.0.2/24')
  await shy.ip('link set e0 address 02:00:00:00:03:02')
  await shy.run(DROP_PINGS)
  await lab.router.ip('neigh replace 10.3.0.2 lladdr 02:00:00:00:03:02 dev e2 nud stale')
  await startSnmpd(lab, ['rocommunity lab 10.1.0.0/24'])
  const { output } = await scan(`10.3.0.0/30 --router ${ROUTER} --dry-run`, COMMUNITY)
  t.match(output, /10\.3\.0\.2 +02:00:00:00:03:02/)
})
