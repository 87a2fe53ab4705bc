// Tests importing real files from other programs, if the samples are available, and small inline examples.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { t } from '../support/tap.js'
import { parseImportFile } from './read.js'
import { countRowsByType, type Expected, samples, samplesFolder, skipReasonsOf } from './samples.js'

t.test('sample files from other programs give the expected rows', async t => {
  if (samplesFolder === null) {
    t.pass('the sample files are not available', { skip: true })
    return
  }
  for (const [file, { kind, rows, reasons = [] }] of Object.entries(samples)) {
    const reading = parseImportFile(readFileSync(join(samplesFolder, file)))
    t.equal(reading.kind, kind, file)
    t.same(countRowsByType(reading.rows), rows, `${file}: imported rows`)
    t.match(skipReasonsOf(reading.rows), reasons, `${file}: skipped rows`)
    t.equal(skipReasonsOf(reading.rows).length, reasons.length, file)
  }
})

const small: readonly (readonly [name: string, text: string, expected: Expected])[] = [
  [
    'dhcpd.conf',
    'subnet 10.0.0.0 netmask 255.255.255.0 {\n  option routers 10.0.0.1, 10.0.0.2;\n  pool { range 10.0.0.10 10.0.0.20; }\n}\nhost a { hardware ethernet 0:0; fixed-address 10.0.0.15, a.example.org; }',
    {
      kind: 'dhcpd-conf',
      rows: { network: 1, range: 1, address: 1 },
      reasons: [/a.example.org is not known here/],
    },
  ],
  [
    'a reverse zone',
    '$ORIGIN 2.0.192.in-addr.arpa.\n@ IN SOA ns. root. (1 2\n 3 4 5)\n5 300 IN PTR a.example.org.\n6 PTR b.example.org.',
    { kind: 'zone-file', rows: { address: 2 } },
  ],
  [
    'netsh',
    'Dhcp Server \\\\d Add Scope 10.0.0.0 255.255.255.0 "a" ""\nDhcp Server \\\\d Scope 10.0.0.0 Add iprange 10.0.0.1 10.0.0.9',
    { kind: 'netsh', rows: { network: 1, range: 1 } },
  ],
  [
    'NetBox VLANs',
    'vid,name,status,description\n30,web,active,\n4095,all,active,',
    { kind: 'table', rows: { number: 1 }, reasons: [/not a number from 1 to 4094/] },
  ],
  [
    'two networks in one sheet of phpIPAM',
    '10.0.0.0/24 - one (vlan: 30 - web),\nip address,ip state\n10.0.0.1,Used\n,\n10.0.1.0/24 - two,\nip address,ip state\n10.0.1.1,Used\n',
    { kind: 'table', rows: { network: 2, address: 2 } },
  ],
  [
    'consecutive DHCP addresses are merged into a range',
    'ip,status\n10.0.0.1,DHCP\n10.0.0.2,DHCP\n10.0.0.3,DHCP\n10.0.0.9,DHCP',
    { kind: 'table', rows: { range: 1, address: 1 } },
  ],
  [
    'a table copied out of a chat, with full-width letters',
    '```\nip,status,name\n10.0.0.1,ｆｒｅｅ,\n10.0.0.2,Free.,\n10.0.0.3,used,a\n```',
    { kind: 'table', rows: { address: 1 }, reasons: [/free/, /free/] },
  ],
  ['no headers', '10.0.0.1;a.example.org\n10.0.0.2;b', { kind: 'table', rows: { address: 2 } }],
]

t.test('small inline examples give the expected rows', async t => {
  for (const [name, text, { kind, rows, reasons = [] }] of small) {
    const reading = parseImportFile(Buffer.from(text))
    t.equal(reading.kind, kind, name)
    t.same(countRowsByType(reading.rows), rows, name)
    t.match(skipReasonsOf(reading.rows), reasons, name)
  }
})
