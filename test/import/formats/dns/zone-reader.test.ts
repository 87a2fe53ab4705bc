// How a zone file is read: its name, its TTLs, and its directives.

import { type Choices, noChoices } from '../../../../src/import/choices.js'
import { english } from '../../../../src/import/clauses/clause.js'
import { readFile } from '../../../../src/import/read-file.js'
import type { ParsedRow } from '../../../../src/import/rows.js'
import { t } from '../../../support/tap.js'

const SOA = '@ IN SOA ns keeper 41 2h 20m 2w 10m\n'

function read(text: string, choices: Partial<Choices> = {}, files: Record<string, string> = {}) {
  const rows: ParsedRow[] = []
  const entries = Object.entries(files).map(([path, file]) => ({ path, content: btoa(file) }))
  const included = Buffer.from(entries.length === 0 ? '' : JSON.stringify(entries))
  const all = { ...noChoices, zones: true, origin: 'lab.example', ...choices }
  const { notes } = readFile(Buffer.from(text), all, row => rows.push(row), undefined, { included })
  return { rows, lines: rows.flatMap(linesOf), notes: notes.map(english) }
}

function linesOf(row: ParsedRow): string[] {
  if (!('item' in row)) return [`${row.result} ${row.value}: ${english(row.reason)}`]
  const { item } = row
  if (item.type === 'zone') return [`zone ${item.zone} ${item.ttl}`]
  if (item.type === 'record')
    return [`${item.fullName} ${item.ttl} ${item.recordType} ${item.strings ?? item.data}`]
  if (item.type !== 'address') return []
  return item.dns?.names.map(({ name, ttl }) => `${name} ${ttl} ${item.ip}`) ?? []
}

t.test("a TTL is the record's, $TTL, the previous record's or the SOA's minimum", async t => {
  const hosts = 'a A 10.0.0.1\nb IN 1h30m A 10.0.0.2\nc A 10.0.0.3\nc 5 IN A 10.0.0.4\n'
  const cases = [
    [`$TTL 1w\n${SOA}`, [604_800, 5400, 604_800, 604_800]],
    [SOA, [600, 5400, 600, 600]],
    [SOA.replace('IN', '77 IN'), [77, 5400, 5400, 5400]],
  ] as const
  for (const [head, ttls] of cases) {
    const lines = read(head + hosts).lines.slice(1)
    t.same(
      lines.map(line => Number(line.split(' ')[1])),
      ttls,
      head,
    )
  }
})

t.test('the zone has the primary first, its own TTL for NS, and the serial', async t => {
  const { rows } = read(`$TTL 300\n${SOA} 1d NS b.other.example.\n 1d NS ns\n`)
  const ns = ['ns.lab.example', 'b.other.example']
  t.match(rows, [{ item: { ttl: 300, nsTtl: 86_400, serial: 41, ns } }])
})

t.test('what does not arrive is a row with its owner, type and cause', async t => {
  const file = `$TTL 60\n${SOA} NS ns\nv CH TXT "1"\nx.other. A 10.0.0.1\n@ NSEC a A\nb 5x A 10.0.0.2\n$FOO\nc TXT ( "a"\n`
  t.same(read(file).lines.slice(1), [
    'left-out v.lab.example TXT "1": its class is CH, and only IN is kept',
    'left-out x.other A 10.0.0.1: it lies outside the zone lab.example',
    'left-out lab.example NSEC a A: records of this type are not kept here',
    "refused b.lab.example A 10.0.0.2: '5x' is no TTL, such as 300 or 1h30m",
    'refused $FOO: it is not known',
    'refused c.lab.example TXT "a": its ( is never closed, so the rest is not read',
  ])
})

t.test("the zone's name comes from the file's name only if that says so", async t => {
  const file = `${SOA}a IN A 10.0.0.1\n`
  for (const [fileName, zone] of [
    ['lab.example.zone', 'lab.example'],
    ['db.Lab.example', 'lab.example'],
    ['lab.example', 'lab.example'],
    ['1.0.10.in-addr.arpa.db', '1.0.10.in-addr.arpa'],
  ] as const) {
    const { lines, notes } = read(file, { origin: null, fileName })
    t.equal(lines[0], `zone ${zone} 600`)
    t.match(notes, [`The zone is read as ${zone}, from the file's name.`])
  }
  for (const fileName of ['forward.zone', 'db.10.0.1', 'lab.old', 'export.2030.txt'])
    t.match(read(file, { origin: null, fileName }), { lines: { length: 0 }, notes: [/--origin/] })
  const cloudflare = 'lab.example 3600 IN SOA a.other. b.other. 1 2 3 4 5\n'
  t.same(read(cloudflare, { origin: null }).lines, ['zone lab.example 3600'])
  t.throws(() => read(`b.example. ${SOA.slice(2)}`), /that of b.example, but the origin is/)
})

t.test('$GENERATE takes a step, an offset, a width and a base', async t => {
  const cases = [
    ['1-5/4 h$ 30 A 10.0.0.$', ['h1.lab.example 30 10.0.0.1', 'h5.lab.example 30 10.0.0.5']],
    ['10-10 h#{-2,3,o} MX "$ m#{0,2,X}"', ['h010.lab.example 60 MX 10 m0A.lab.example.']],
    ['26-26 #{0,7,n} CNAME a', ['a.1.0.0.lab.example 60 CNAME a.lab.example.']],
    ['5-1 h$ A 10.0.0.$', [/^refused .* must be like/]],
    ['1-2 h#{-2} A 10.0.0.$', [/^refused .* no number below 0/]],
  ] as const
  for (const [statement, lines] of cases) {
    const { lines: all } = read(`$TTL 60\n$GENERATE ${statement.replaceAll('#', '$')}\n`)
    t.match(all.slice(1), lines, statement)
    t.equal(all.length, lines.length + 1)
  }
  t.throws(() => read('$GENERATE 0-2000000000 h$ A 10.0.0.1'), /Row 1: .* more than 100000 records/)
})

t.test('an included file has its own origin, which ends with it', async t => {
  const main =
    '$TTL 60\na TXT one\n$INCLUDE "in.db" sub ; remark\n TXT two\nb TXT x\n$INCLUDE gone\n'
  const { lines, rows, notes } = read(main, {}, { 'in.db': '@ MX 1 m\n$ORIGIN deep\nc TXT "y"' })
  t.same(lines.slice(1), [
    'a.lab.example 60 TXT "one"',
    'sub.lab.example 60 MX 1 m.sub.lab.example.',
    'c.deep.sub.lab.example 60 TXT "y"',
    'a.lab.example 60 TXT "two"',
    'b.lab.example 60 TXT "x"',
  ])
  t.match(rows.slice(3, 5), [
    { sheet: 'in.db', row: 3 },
    { sheet: null, row: 4 },
  ])
  t.match(notes, [/^Row 6: gone is an included file/])
})

t.test('the exports of other servers name their zone themselves', async t => {
  const times = '1 2 3 4 5'
  const set = (Name: string, Type: string, Value: string) => ({
    Name,
    Type,
    TTL: 60,
    ResourceRecords: [{ Value }],
  })
  const ResourceRecordSets = [
    set('lab.example.', 'SOA', `a.other. b.other. ${times}`),
    set('\\052.lab.example.', 'CNAME', 'web.other'),
  ]
  const soa = `lab.example. 60 IN SOA a.other. b.other. ${times}\n`
  const files = {
    'Route 53': JSON.stringify({ ResourceRecordSets }),
    PowerDNS: `$ORIGIN .\nlab.example 60 IN SOA a.other b.other ${times}\n*.lab.example 60 IN CNAME web.other`,
    dig: `; <<>> DiG <<>> axfr\n${soa}*.lab.example. 60 IN CNAME web.other.\n${soa};; XFR size: 3`,
    Windows: `;\n;  Database file x.dns for lab.example zone.\n@ 60 IN SOA a. b. ${times}\n* [AGE:1] 60 CNAME web.other.`,
  }
  for (const [name, file] of Object.entries(files))
    t.same(
      read(file, { origin: null }).lines,
      ['zone lab.example 60', '*.lab.example 60 CNAME web.other.'],
      name,
    )
  const alias = { Name: 'lab.example.', Type: 'A', AliasTarget: { DNSName: 'lb.other.' } }
  t.same(read(JSON.stringify({ ResourceRecordSets: [alias] })).lines.slice(1), [
    'left-out lab.example ALIAS A lb.other.: only Route 53 can answer for an alias',
  ])
})
