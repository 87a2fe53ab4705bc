// What `ipam scan --dry-run` sees, with the real fping, ip and snmpd in network namespaces.

import type { Sighting } from '../../src/scan/index.js'
import { needsLab, openLab } from '../dhcp/lab.js'
import { t } from '../support/tap.js'
import { addDevices, openSite, ROUTER, startSnmpd } from './site.js'

t.setTimeout(180_000)

t.test('the sources of a scan', needsLab('fping', 'snmpd'), async t => {
  const lab = await openLab(t)
  const { scan, scanner } = await openSite(lab)
  const look = async (args: string, before: readonly string[] = []) => {
    const { code, output } = await scan(`${args} --dry-run --json`, before)
    const { sightings } = JSON.parse(output.slice(output.indexOf('{'), output.lastIndexOf('}') + 1))
    const rows: string[] = sightings.map((one: Sighting) => Object.values(one).join(' '))
    return { code, rows: rows.sort(), warnings: output.match(/^warning: .*/gm) ?? [] }
  }
  const neighbour = (ip: string, mac: string, state: string) =>
    `neigh replace ${ip} lladdr 02:00:00:00:00:${mac} dev e2 nud ${state}`

  await addDevices(lab, ['10.64.1.2/31', '10.80.0.0/24', '10.80.1.0/26', '10.80.3.252/30'])
  // The rows below stay as they are, and the router's own pings for them lead nowhere.
  await lab.router.ip(
    'ntable change name arp_cache dev e2 base_reachable 3600000',
    'route add blackhole 10.64.1.0/24',
    'route add blackhole 10.64.2.0/24',
  )
  await lab.router.ip('ntable change name ndisc_cache dev e2 base_reachable 3600000')
  await lab.router.ip(
    neighbour('10.64.1.2', '02', 'stale'),
    neighbour('10.64.1.4', '04', 'reachable'),
    neighbour('10.64.1.5', '05', 'stale'),
    neighbour('10.64.1.6', '06', 'permanent'),
    neighbour('10.64.9.9', '09', 'reachable'),
    neighbour('2001:db8::7', '07', 'reachable'),
    ...Array.from({ length: 65 }, (_, n) => neighbour(`10.64.2.${n + 1}`, 'aa', 'reachable')),
  )
  await startSnmpd(lab, [
    'rocommunity lab 10.1.0.0/24',
    'rocommunity old 10.1.0.0/24 .1.3.6.1.2.1.4.22',
    'rocommunity blind 10.1.0.0/24 .1.3.6.1.2.1.1',
    'createUser scanner SHA-256 first-secret AES second-secret',
    'rouser scanner priv',
  ])
  const routed = `10.64.1.0/28 --router ${ROUTER}`
  const table = [
    '10.64.1.2 02:00:00:00:00:02 ping',
    '10.64.1.3  ping',
    '10.64.1.4 02:00:00:00:00:04 snmp',
  ]
  const v3 = ['IPAM_SNMP_USER=scanner', 'IPAM_SNMP_PRIV_PASSWORD=second-secret']
  t.jobs = 3

  t.test('on its own wire it finds a host that drops pings, and not one that left', async t => {
    const shy = await lab.addHost('a', '10.1.0.5/24')
    await shy.ip('link set e0 address 02:00:00:00:01:05')
    await shy.run(['sh', '-c', 'echo 1 > /proc/sys/net/ipv4/icmp_echo_ignore_all'])
    await scanner.ip('neigh replace 10.1.0.6 lladdr 02:00:00:00:01:06 dev e0 nud stale')
    const { code, rows } = await look('10.1.0.0/28')
    t.equal(code, 0)
    t.match(rows, [
      /^10.1.0.1 \S{17} ping/,
      /^10.1.0.11 \S{17} ping/,
      '10.1.0.5 02:00:00:00:01:05 neighbor',
    ])
    t.equal(rows.length, 3)
  })

  t.test('a wrong secret, or a view without the table, fails the scan', async t => {
    for (const [variables, warning] of [
      [['IPAM_SNMP_COMMUNITY=wrong'], /router 10.1.0.1: no answer: check IPAM_SNMP_COMMUNITY/],
      [['IPAM_SNMP_COMMUNITY=blind'], /router 10.1.0.1: it shows no table/],
      [[...v3, 'IPAM_SNMP_AUTH_PASSWORD=wrong-secret'], /router 10.1.0.1: .*(digest|password)/i],
    ] as const) {
      const seen = await look(routed, variables)
      t.match(seen, { code: 4, warnings: [warning] })
      t.same(seen.rows, ['10.64.1.2  ping', '10.64.1.3  ping'], 'the pings still count')
    }
  })

  t.test('a router lends MACs and adds fresh dynamic rows, by v2c and v3', async t => {
    for (const variables of [
      ['IPAM_SNMP_COMMUNITY=lab'],
      [...v3, 'IPAM_SNMP_AUTH_PASSWORD=first-secret'],
    ])
      t.same(await look(`2001:db8::/64 ${routed}`, variables), {
        code: 0,
        rows: [...table, '2001:db8::7 02:00:00:00:00:07 snmp'],
        warnings: [],
      })
  })

  t.test('the older table is read if there is no other; it has no stale rows', async t => {
    const { rows } = await look(routed, ['IPAM_SNMP_COMMUNITY=old'])
    t.same(rows, [...table, '10.64.1.5 02:00:00:00:00:05 snmp'])
  })

  t.test('a MAC on 65 addresses is left out', async t => {
    const { code, rows, warnings } = await look(`10.64.2.0/25 --router ${ROUTER}`, [
      'IPAM_SNMP_COMMUNITY=lab',
    ])
    t.same([code, rows], [0, []])
    t.match(warnings, [/02:00:00:00:00:aa is on 65 addresses/])
  })

  t.test('a /24 in which all answer is left out', async t => {
    const { code, rows, warnings } = await look('10.80.0.0/22 10.80.1.0/24')
    t.same([code, rows.length, rows.filter(row => row.startsWith('10.80.0.'))], [0, 64 + 3, []])
    t.match(warnings, [/every address of 10.80.0.0\/24 answers/])
  })

  t.test('it says which program or right it lacks', async t => {
    t.same(await look('10.1.0.0/30', ['PATH=/nowhere']), {
      code: 4,
      rows: [],
      warnings: [
        'warning: ping: fping is missing: install the package fping',
        'warning: neighbour table: ip is missing: install the package iproute2',
      ],
    })
    const withoutRaw = ['setpriv', '--bounding-set=-net_raw', '--inh-caps=-net_raw']
    t.match(await look('10.80.1.0/30', withoutRaw), { code: 4, warnings: [/needs CAP_NET_RAW/] })
  })
})
