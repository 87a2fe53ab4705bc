// Damaged and extreme files of DHCP and DNS servers give the right rows, or a refusal that names the cause.
// The extreme files are so large that a reader with quadratic or worse cost would not finish within the test's time.
import { noChoices } from '../../../src/import/choices.js'
import { t } from '../../support/tap.js'
import { parseImportFile } from '../read.js'
import { summarizeRows } from '../summary.js'

const SUBNET = 'subnet 10.0.0.0 netmask 255.255.255.0'
const ZONE = '$ORIGIN a.example.\n$TTL 5\n'
const BLANKS = ' '.repeat(15_000)

function listOf(count: number, itemAt: (index: number) => string): string {
  return Array.from({ length: count }, (_, index) => itemAt(index)).join()
}

function reservesAddress(file: string): boolean {
  const { mentioned } = parseImportFile(Buffer.from(file), { ...noChoices, leases: true })
  return mentioned.some(({ first }) => first === '10.0.0.1')
}

t.test('a lease with an unreadable expiry is refused, and does not last for ever', async t => {
  const files = [
    'lease 10.0.0.1 { ends epoch soon; }',
    'lease 10.0.0.1 { ends epoch 1e99; }',
    'lease 10.0.0.1 { ends 2 2030/13/45 10:00:00; }',
    'address,valid_lifetime,expire\n10.0.0.1,60,soon',
    'address,valid_lifetime,expire\n10.0.0.1,60,',
    '10.0.0.1 - 255.255.255.0 - 02-00-00-00-00-01 - soon -D- one',
    `<DHCPServer><Scope><ScopeId>10.0.0.0</ScopeId><SubnetMask>255.255.255.0</SubnetMask>
     <Lease><IPAddress>10.0.0.1</IPAddress><LeaseExpiryTime>soon</LeaseExpiryTime></Lease></Scope></DHCPServer>`,
  ]
  for (const file of files) {
    t.match(summarizeRows(file, { leases: true }).at(-1), /^refused 10.0.0.1: .*date/, file)
    t.ok(reservesAddress(file), 'its address is reserved, because the client may still use it')
    t.match(
      summarizeRows(file, { leases: false }).at(-1),
      /^left-out 10.0.0.1: .*lease/,
      'unless leases are left out',
    )
  }
})

t.test('a lease keeps an expiry that is written as a date', async t => {
  const expiry = `expiresMs=${Date.UTC(2030, 0, 2, 3, 4, 5)}`
  for (const file of [
    'lease 10.0.0.1 { ends 3 2030/1/2 3:04:05; }',
    'lease 10.0.0.1 { ends 2030/01/02 03:04:05; }',
    'address,valid_lifetime,expire\n10.0.0.1,60,2030-01-02 03:04:05',
  ])
    t.match(summarizeRows(file, { leases: true })[0], expiry, file)
})

t.test('a lease, reservation or pool of prefixes without a valid address is refused', async t => {
  const cases = [
    ['lease 10.0.0.999 { ends never; }', /^refused 10.0.0.999: /],
    ['10.0.0.999 - 02-00-00-00-00-01', /^refused 10.0.0.999: /],
    ['subnet6 fd00::/48 { prefix6 :: 10.0.0.0/8; }', /^refused ::-10.0.0.0\/8: /],
    ['{"subnet":"fd00::/64","pd-pools":[{"prefix":"fd01::","prefix-len":{}}]}', /fd01::\/\?: /],
  ] as const
  for (const [file, refusal] of cases) {
    const refused = summarizeRows(file, { leases: true }).filter(row => row.startsWith('refused'))
    t.match(refused, [refusal], file)
  }
})

t.test("in dhcpd's strings, only lower-case letters are escapes", async t => {
  const [network] = summarizeRows(String.raw`${SUBNET} { option domain-name "\B\T\N\R\x4A"; }`)
  t.match(network, /dhcp_domain:btnrj/i)
})

t.test('an option without a valid code is listed as not understood', async t => {
  for (const file of [
    'dhcp-range=10.0.0.5,10.0.0.9,255.255.255.0\ndhcp-option=encap:odd,2,text',
    '{"subnet":"10.0.0.0/24","option-data":[{"name":"odd","code":-1,"data":"01"}]}',
  ]) {
    const losses = parseImportFile(Buffer.from(file)).dhcp?.losses
    const loss = losses?.find(({ statement }) => statement.includes('odd'))
    t.match(loss, { effect: { code: 'row-loss-unknown' }, parts: ['any'] }, file)
  }
})

t.test('long runs of one character do not stall a reader', async t => {
  const client = '10.0.0.1 - 255.255.255.0 - 02-00-00-00-00-01 -'
  const cases = [
    [`subnet${BLANKS}x\n${SUBNET} { }`, 'dhcpd-conf'],
    [`host a #${BLANKS.repeat(40)}x\n${SUBNET} { }`, 'dhcpd-conf'],
    [`${SUBNET} { }${'\\"'.repeat(300_000)}`, 'dhcpd-conf'],
    [`${client}${BLANKS}x\n${client} never -D- one`, 'netsh'],
  ] as const
  for (const [file, kind] of cases) t.equal(parseImportFile(Buffer.from(file)).kind, kind)
  const [, text] = summarizeRows(`${ZONE}t TXT ${'\\'.repeat(80)}a"`, { zones: true })
  t.match(text, /^refused t.a.example TXT /)
})

t.test("Kea's configuration is refused if it is nested too deeply", async t => {
  const file = `{"Dhcp4":${'{"subnet4":'.repeat(40)}1${'}'.repeat(41)}`
  t.throws(() => summarizeRows(file), { reason: 'file-not-readable', message: /nested/ })
})

t.test('a line of dnsmasq cannot stand for a huge number of hosts', async t => {
  const addresses = listOf(101, n => `10.0.0.${n + 1}`)
  const names = listOf(101, n => `host${n}`)
  const macs = listOf(101, n => `02:00:00:00:00:${n.toString(16)}`)
  t.match(summarizeRows(`host-record=${names},10.0.0.1`), [/host100/])
  t.throws(() => summarizeRows(`host-record=${names},${addresses}`), {
    message: 'Row 1 has more than 100 addresses and more than 100 names; split it.',
  })
  t.throws(() => summarizeRows(`dhcp-host=${macs},${addresses}`), {
    message: 'Row 1: dhcp-host has more than 200 values.',
  })
})

t.test('records do not inherit a name that is far too long', async t => {
  const file = `${ZONE}$ORIGIN ${'a'.repeat(100_000)}\nb TXT c\n TXT d\ne.a.example. TXT f`
  const choices = { ...noChoices, zones: true, origin: 'a.example' }
  const tooLong = /^refused b.a+ TXT .: its name is longer than the 255 bytes/
  t.match(summarizeRows(file, choices).slice(1), [tooLong, tooLong, /^record .*e.a.example/])
})

t.test('a listing of Route 53 cannot stand for a huge zone file', async t => {
  const set = { Name: 'a'.repeat(100_000), Type: 'A', ResourceRecords: Array(6000).fill({}) }
  t.throws(() => summarizeRows(JSON.stringify({ ResourceRecordSets: [set] })), {
    reason: 'file-too-large',
    message: /too many values under long names/,
  })
})
