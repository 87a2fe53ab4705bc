// Whatever holds an address and went into no row is reported.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { isIP } from 'node:net'
import { join } from 'node:path'
import xlsx from 'node-xlsx'
import { type Choices, noChoices } from '../../../src/import/choices.js'
import { FileRefused } from '../../../src/import/refusal.js'
import { RowEmitter } from '../../../src/import/row-emitter.js'
import { decode } from '../../../src/import/text.js'
import { t } from '../../support/tap.js'
import { type ParsedFile, parseImportFile } from '../read.js'
import { samplesFolder } from '../samples.js'
import { summarizeRows } from '../summary.js'

const read = (text: string, choices: Partial<Choices> = {}) =>
  parseImportFile(Buffer.from(text), { ...noChoices, ...choices })
const unreadOf = ({ unread }: ParsedFile) => unread.lines.map(({ row, text }) => `${row}: ${text}`)

const dhcpd = `# was 10.9.0.0/24
subnet 10.1.0.0 netmask 255.255.255.0 {
  option routers 10.1.0.1; # once 10.1.0.254
  option domain-name-servers 10.2.0.53, 10.2.0.54;
  range 10.1.0.100 10.1.0.200;
}
`
const kea = `{ "Dhcp4": { // was 10.9.0.0/24
  "subnet4": [{ "subnet": "10.1.0.0/24",
    "pools": [{ "pool": "10.1.0.64/26" }],
    "option-data": [{
      "name": "domain-name-servers",
      "data": "10.2.0.53, 10.2.0.54"
    }]
  }]
} }
`
const ownSamples = {
  dhcpd,
  kea,
  csv: 'IP,Name,Mask\n10.1.0.5,web,255.255.255.0\n10.1.0.6,db,255.255.255.0\n',
  markdown: '# Office 10.1.0.0/24\n\n| IP | Name |\n|---|---|\n| 10.1.0.5 | web |\n',
  hosts: '127.0.0.1 localhost\n10.1.0.5 web # was 10.9.0.5\n2001:DB8:0::5 web6\n10.1.0.6 db\n',
  zone: '$ORIGIN a.example.\n$TTL 300\nweb IN A 10.1.0.5 ; was 10.9.0.5\ndb IN A 10.1.0.6\n',
  dnsmasq:
    'dhcp-range=10.1.0.50,10.1.0.99,255.255.255.0,12h\ndhcp-host=00:00:5e:00:53:01,10.1.0.5\n',
  ansible: '[web]\nweb1 ansible_host=10.1.0.5\n; web2 ansible_host=10.9.0.5\n',
  json: '[\n{"ip": "10.1.0.5/24", "name": "web"},\n{"ip": "2001:db8::6/64", "name": "db"}\n]\n',
  yaml: '- ip: 10.1.0.5 # was 10.9.0.5\n  name: web\n- ip: 10.1.0.6\n  name: db\n',
}

t.test('comments, masks and what is in a row are not reported', async t => {
  for (const [name, text] of Object.entries(ownSamples))
    t.strictSame(read(text).unread, { count: 0, lines: [] }, name)
})

t.test('servers that are not kept as settings are named once, in a note', async t => {
  const table = 'Network,Name,DNS\n10.1.0.0/24,a,10.2.0.53\n10.1.1.0/24,b,10.2.0.53 10.2.0.54\n'
  const others = [dhcpd, kea].map(text =>
    text.replace('domain-name-servers', 'undefined-name-servers'),
  )
  for (const text of [...others, table]) {
    const { notes, unread } = read(text)
    t.ok(notes.includes('Servers named in settings are not imported: 10.2.0.53, 10.2.0.54.'), text)
    t.equal(unread.count, 0, text)
  }
})

t.test(
  'an unknown statement is reported with its line, even inside a pool or beside a server',
  async t => {
    for (const line of [
      'novel 10.1.0.150;',
      'novel 10.1.0.0/25;',
      'novel 2001:db8::/48;',
      'novel-pool dns 10.3.0.1 10.3.0.9;',
      'novel "#1" 10.3.0.1;',
      'option ntp-servers 10.2.0.1; novel 10.3.0.1;',
    ])
      t.strictSame(unreadOf(read(`${dhcpd}${line}\n`)), [`7: ${line}`])
  },
)

t.test('an included file counts as unread', async t => {
  t.strictSame(unreadOf(read(`${dhcpd}include "more.conf";\n`)), ['7: include more.conf'])
})

t.test('a workbook is reported by sheet and row', async t => {
  const hosts = {
    name: 'Hosts',
    data: [
      ['IP', 'Name'],
      ['10.1.0.5', 'web'],
    ],
    options: {},
  }
  const notes = { name: 'Notes', data: [['To do'], ['ask who has 10.3.0.1 now']], options: {} }
  t.strictSame(parseImportFile(xlsx.build([hosts, notes])).unread.lines, [
    { row: 2, sheet: 'Notes', text: 'ask who has 10.3.0.1 now' },
  ])
})

t.test('a column that the user leaves out and a corrected cell are not reported', async t => {
  const text = 'IP,Name,Old IP\n10.1.0.5,web,10.3.0.5\n10.1.0.600,db,\n'
  const cells = [{ sheet: null, row: 3, column: 'IP', text: '10.1.0.60' }]
  t.equal(read(text, { columns: { 'Old IP': 'none' }, cells }).unread.count, 0)
})

t.test('columns of usable addresses and of versions are not reported', async t => {
  for (const text of [
    'Network,First host,Last host,Broadcast\n10.1.0.0/24,10.1.0.1,10.1.0.254,10.1.0.255\n',
    'IP,Name,Firmware\n10.1.0.5,ap,4.3.28.11\n',
  ])
    t.equal(read(text).unread.count, 0, text)
})

t.test('all lines are counted, and the first hundred are listed', async t => {
  const lines = Array.from({ length: 250 }, (_, at) => `novel 10.3.0.${at};\n`)
  const { count, lines: listed } = read(dhcpd + lines.join('')).unread
  t.strictSame([count, listed.length], [250, 100])
})

t.test('a kind of file that is not read is named', async t => {
  for (const [name, text] of Object.entries({
    OpenWrt: "config host\n\toption name 'boiler'\n\toption ip '10.45.0.21'\n",
    pfSense: '<?xml version="1.0"?>\n<pfsense>\n<ipaddr>10.46.0.1</ipaddr>\n</pfsense>\n',
    Cisco: 'hostname r1\n!\ninterface Vlan30\n ip address 10.47.30.1 255.255.255.0\n',
    Juniper: 'set interfaces ge-0/0/0 unit 0 family inet address 10.1.0.1/24\n',
    FortiGate: 'config system interface\n  edit "lan"\n    set ip 10.1.0.1 255.255.255.0\n',
    netplan: 'network:\n  version: 2\n  ethernets:\n    eth0:\n      addresses: [10.1.0.5/24]\n',
    Terraform: 'resource "aws_subnet" "a" {\n  cidr_block = "10.1.0.0/24"\n}\n',
    WireGuard: '[Interface]\nAddress = 10.1.0.1/24\n',
    XML: '<network>\n<ip address="10.1.0.1"/>\n</network>\n',
    'neither a table': 'begin\nlisten on 10.1.0.1 now\nend\n',
  }))
    t.throws(() => read(text), new RegExp(`This is .*${name}.*is not read`), name)
  for (const text of [
    'hosts = {\n  web = {\n    addr = "10.1.0.5"\n  }\n}\n',
    'dns = ["10.1.0.2", "10.1.0.3"]\nhosts = [\n  { addr = "10.1.0.5", name = "web" },\n]\n',
    '// Hosts, by name\nlocals {\n  web = "10.1.0.5"\n}\n',
  ])
    t.throws(() => read(text), /This is a Terraform file/, text)
})

t.test('a table that quotes a configuration is read', async t => {
  const config = 'interface Vlan30\nip address 10.1.0.5 255.255.255.0\n'
  for (const text of [`IP,Notes\n10.1.0.5,"see\n${config}"\n`, `${ownSamples.markdown}\n${config}`])
    t.ok(
      summarizeRows(text).some(row => row.startsWith('address 10.1.0.5')),
      text,
    )
})

t.test('a YAML list may have a single line', async t => {
  for (const text of [
    '- address: 10.1.0.5',
    '- {address: 10.1.0.5}',
    '[{address: 10.1.0.5}]',
    'hosts: [{address: 10.1.0.5}]',
  ])
    t.strictSame(summarizeRows(text), ['address 10.1.0.5'], text)
})

t.test('one page of a longer list is named as such', async t => {
  const isPartial = (text: string) => read(text).notes.some(note => note.includes('one page'))
  const list = '"results": [{"address": "10.1.0.5/24"}]'
  const subnets = '"Subnets": [{"CidrBlock": "10.1.0.0/24"}]'
  for (const [text, expected] of [
    [`{"next": "https://a.example/?offset=50", ${list}}`, true],
    [`{${list}, "nextLink": "https://a.example/2"}`, true],
    [`{${subnets}, "NextToken": "abc"}`, true],
    [`{${list}, "has_more": true}`, true],
    [`{"next": null, ${list}}`, false],
    [`{"next": "Tuesday", ${list}, "has_more": false}`, false],
    [`{${subnets}, "NextToken": ""}`, false],
  ] as const)
    t.equal(isPartial(text), expected, text)
})

/** The texts of the optional samples too, without workbooks. */
function allSamples(): [name: string, text: string][] {
  const folders =
    samplesFolder === null ? [] : [samplesFolder, join(samplesFolder, '../../faults/files')]
  const paths = folders
    .filter(existsSync)
    .flatMap(folder =>
      readdirSync(folder, { recursive: true }).map(name => join(folder, String(name))),
    )
    .filter(path => statSync(path).isFile() && !/\.xlsx?$|README/.test(path))
  const others = paths.map((path): [string, string] => [path, decode(readFileSync(path)).text])
  return [...Object.entries(ownSamples), ...others]
}

/** A slow and obvious finder: the words that Node takes for addresses. */
function addressesOf(text: string): string[] {
  const words = [...text.split(/[^\w.]+/), ...text.split(/[^\w:]+/)].filter(word => isIP(word) > 0)
  return words.map(word =>
    isIP(word) === 4 ? word : new URL(`http://[${word}]`).hostname.slice(1, -1),
  )
}

const irrelevantCalls = t.capture(
  RowEmitter.prototype,
  'irrelevant',
  RowEmitter.prototype.irrelevant,
)

/** The addresses that are in no row, note, report or comment, and that no reader has declared irrelevant. */
function lostIn(text: string): string[] {
  let file: ParsedFile
  irrelevantCalls() // Forgets those of earlier reads.
  try {
    file = read(text)
  } catch (error) {
    if (error instanceof FileRefused) return []
    throw error
  }
  const declared = irrelevantCalls().map(call => call.args[0])
  const shown = new Set(
    addressesOf(
      JSON.stringify([file.rows, file.notes, file.unread, declared])
        .replaceAll(/\\./g, ' ')
        .replaceAll('."', '"'),
    ),
  )
  const reported = new Set([...file.unread.lines.map(({ row }) => row), ...declared])
  return text
    .split(/\r?\n/)
    .filter((_, at) => !reported.has(at + 1))
    .flatMap(line => addressesOf(line.replace(/(?:^|\s)(?:#|;|\/\/|-- |<!--).*/, '')))
    .filter(ip => !shown.has(ip) && !/^(?:0\.|127\.|255\.|::|fe80|ff0)/.test(ip))
}

t.test('each address of every sample is in a row, reported, or in a comment', async t => {
  const lost = allSamples().flatMap(([name, text]) => lostIn(text).map(ip => `${name} ${ip}`))
  t.strictSame(lost, [])
})

t.test('so is the address of an unknown statement, wherever it is put', async t => {
  const statements = [
    'novel 198.18.7.9;',
    '"novel": "198.18.7.0/26",',
    '<Novel>2001:db8:77::9</Novel>',
  ]
  for (const [name, text] of allSamples()) {
    const lines = text.split(/\r?\n/)
    const lost: string[] = []
    for (let at = 0; at <= lines.length; at += Math.ceil(lines.length / 12))
      for (const statement of statements)
        if (lostIn(lines.toSpliced(at, 0, statement).join('\n')).some(ip => statement.includes(ip)))
          lost.push(`${at + 1}: ${statement}`)
    t.strictSame(lost, [], name)
  }
})
