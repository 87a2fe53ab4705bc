// The old server is the judge: after a take-over its clients get the same answers, or the import has said otherwise.
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { projectRoot } from '../../support/processes.js'
import { isRecording, RECORD_COMMAND } from '../../support/recording.js'
import { t } from '../../support/tap.js'
import { needsLab, openLab } from '../lab.js'
import { hear } from './judge.js'
import { type NamedLoss, NewServer } from './new-server.js'
import type { Site } from './site.js'
import { describe, silentDifferences } from './verdict.js'

const own = (name: string): string => join(projectRoot(), 'test', 'fixtures', 'dhcp-sites', name)
const beside = (name: string): string =>
  join(projectRoot(), '..', 'shared', 'faults', 'sites', name)
const wires = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, n) => `${prefix}.${n + 1}.1/24`)

/** Each has its remaining differences in FILE.txt. */
const SITES: readonly Site[] = [
  { file: own('options.dhcpd.conf') },
  { file: own('values.dhcpd.conf'), names: { 'clock.values.example': '10.102.6.23' } },
  { file: own('precedence.dhcpd.conf') },
  { file: own('boot.dhcpd.conf') },
  { file: own('classes.dhcpd.conf') },
  { file: own('options.kea.conf') },
  { file: own('values.kea.conf') },
  { file: own('precedence.kea.conf') },
  { file: own('classes.kea.conf') },
  { file: own('options.dnsmasq.conf'), oldServer: wires('10.121', 3) },
  { file: own('values.dnsmasq.conf'), oldServer: wires('10.122', 2) },
  { file: own('precedence.dnsmasq.conf'), oldServer: wires('10.123', 4) },
  { file: own('classes.dnsmasq.conf'), oldServer: wires('10.125', 1) },
]

const MILL = Object.entries({ gate: 1, ns: 53, clock: 53, store: 11, scales: 12 })
/** Judged where they lie next to the checkout. */
const FURTHER_SITES: readonly Site[] = [
  { file: beside('01-hosts.dhcpd.conf') },
  { file: beside('02-classes.dhcpd.conf') },
  {
    file: beside('03-by-name.dhcpd.conf'),
    names: Object.fromEntries(MILL.map(([name, n]) => [`${name}.mill.example`, `10.76.1.${n}`])),
  },
  { file: beside('04-school.kea.json') },
  { file: beside('05-router.dnsmasq.conf'), oldServer: wires('10.75', 2) },
].filter(({ file }) => existsSync(file))

const [NETWORK, MAC] = ['10.100.1.0/24', '02:00:00:64:00:01']
const plainSite = ({ subnet = '', host = '', last = 199, pool = '' }): string => `
subnet 10.100.1.0 netmask 255.255.255.0 { option routers 10.100.1.1; range 10.100.1.100 10.100.1.${last}; ${subnet} }
host till { hardware ethernet ${MAC}; fixed-address 10.100.1.10; ${host} }
subnet 10.100.2.0 netmask 255.255.255.0 {
  option routers 10.100.2.1;
  pool { range 10.100.2.2 10.100.2.2; ${pool} }
  pool { range 10.100.2.100 10.100.2.199; }
}
`

t.test('sites move to one node', needsLab('dhcpd', 'kea-dhcp4', 'dnsmasq'), async t => {
  const lab = await openLab(t)
  const node = await NewServer.open(lab)
  t.teardown(() => node.close())
  const planted = { file: join(lab.directory, 'planted.dhcpd.conf') }
  writeFileSync(planted.file, plainSite({}))
  await node.import(planted)
  // The old server gets statements that the import never saw.
  const subnet = 'option interface-mtu 1400; if option host-name = "laptop" { deny booting; }'
  const pool = 'allow members of "phones"; option time-offset 1;'
  const classes = `class "phones" { match if substring(hardware, 1, 3) = 02:64:aa; }
    class "tills" { match if option user-class = "till"; }`
  writeFileSync(
    planted.file,
    classes + plainSite({ subnet, host: 'filename "till.0";', last: 200, pool }),
  )

  const imported: { site: Site; losses: NamedLoss[] }[] = []
  for (const site of [...SITES, ...FURTHER_SITES])
    imported.push({ site, losses: await node.import(site) })
  await node.takeOver()
  const [plantedHearing, ...heard] = await Promise.all([
    hear(node, planted),
    ...imported.map(async one => ({ ...one, hearing: await hear(node, one.site) })),
  ])

  for (const { site, losses, hearing } of heard)
    await t.test(basename(site.file), async t => {
      t.ok(hearing.served.length > 0, 'both serve clients')
      for (const line of describe(silentDifferences(hearing, losses), hearing))
        t.fail(`silent: ${line}`)
      const text = [...describe(hearing.differences, hearing), ''].join('\n')
      if (!SITES.includes(site)) return t.comment(text)
      if (isRecording) writeFileSync(`${site.file}.txt`, text)
      t.equal(
        text,
        readFileSync(`${site.file}.txt`, 'utf8'),
        `if meant: ${RECORD_COMMAND} -- dhcp/sites`,
      )
    })

  await t.test('planted differences are found, and only a fitting loss excuses one', async t => {
    t.same(describe(plantedHearing.differences, plantedHearing), [
      `${NETWORK} address: given -> refused for wants-10.100.1.200`,
      `${NETWORK} address: silence -> an address for name=laptop, user=till+name=laptop, laptop`,
      `${NETWORK} file: till.0 -> none for ${MAC}, ${MAC}+bios, ${MAC}+user=till`,
      `${NETWORK} option-26: 0578 -> none for all`,
      `${NETWORK} siaddr: the old server -> none for ${MAC}, ${MAC}+bios, ${MAC}+user=till`,
      '10.100.2.0/24 address: another for 02:64:aa:*',
      `10.100.2.0/24 address: refused -> given for stranger@10.100.2.2, user=till@10.100.2.2, name=laptop@10.100.2.2, user=till+name=laptop@10.100.2.2, wants-10.100.2.2, ${MAC}@10.100.2.2`,
      '10.100.2.0/24 option-2: 00000001 -> none for 02:64:aa:*@10.100.2.2, 02:64:aa:*+user=till@10.100.2.2',
    ])
    const base = { kind: 'difference', file: null, row: null, statement: '' } as const
    const only = (mac: string) =>
      ({ clients: 'hosts', hosts: [{ name: null, ip: null, mac }] }) as const
    const second = { networks: ['10.100.2.0/24'], clients: 'some', parts: ['option-2'] } as const
    const rows: [string, Partial<NamedLoss>, boolean][] = [
      ['option-26', {}, true],
      ['option-26', { networks: ['10.100.2.0/24'] }, false],
      ['option-26', { parts: ['option-2', 'boot', 'address'] }, false],
      ['option-26', { parts: ['any'] }, false],
      ['option-26', { clients: 'some' }, false],
      ['option-26', only(MAC), false],
      ['option-2', { ...second, statement: 'class "phones" { option time-offset 1 }' }, true],
      ['option-2', { ...second, statement: 'class "tills" { option time-offset 1 }' }, false],
      ['file', { parts: ['boot'], ...only(MAC) }, true],
      ['file', { parts: ['boot'], ...only('02:00:00:64:00:02') }, false],
    ]
    for (const [field, change, isNamed] of rows) {
      const loss: NamedLoss = {
        ...base,
        networks: [NETWORK],
        clients: 'all',
        hosts: [],
        parts: ['option-26'],
        ...change,
      }
      const silent = silentDifferences(plantedHearing, [loss])
      t.equal(
        silent.every(one => one.field !== field),
        isNamed,
        JSON.stringify(change),
      )
    }
  })
})
