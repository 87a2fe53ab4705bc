// Tests the compact forms in which a preview holds its rows, each against the plain form that it stands for.

import { deflateRawSync } from 'node:zlib'
import { parse } from 'csv-parse/sync'
import { clause, uncoded } from '../../src/import/clauses/clause.js'
import { AddressSet } from '../../src/import/completeness/address-set.js'
import { PackedRows, RowPacker } from '../../src/import/packed-rows.js'
import { AddressIndex } from '../../src/import/plan/addresses/address-index.js'
import { packRows, reasonOf, type ShownRow, unpackRows } from '../../src/import/plan/stored-rows.js'
import { emptyAddress, emptyNetwork, type Item, type ParsedRow } from '../../src/import/rows.js'
import { CsvRecords } from '../../src/import/tables/csv-records.js'
import { readDelimitedText } from '../../src/import/tables/separated.js'
import { releaseBytes } from '../../src/lib/release-bytes.js'
import { t } from '../support/tap.js'

/** Every text of up to `length` of these pieces. */
function* textsOf(pieces: readonly string[], length: number): Generator<string> {
  yield ''
  if (length > 0)
    for (const rest of textsOf(pieces, length - 1)) for (const piece of pieces) yield piece + rest
}

function libraryCells(text: string, isStrict: boolean): string[][] | null {
  try {
    return parse(text, {
      relax_column_count: true,
      relax_quotes: !isStrict,
      bom: true,
      record_delimiter: ['\r\n', '\n'],
    })
  } catch {
    return null
  }
}

t.test('CSV is split as csv-parse splits it, with and without stray quotes', async t => {
  const texts = [
    ...textsOf(['"', ',', '\n', 'é'], 6),
    ...textsOf(['"', ',', '\n', '\r', ' ', '\ufeff'], 4),
  ]
  const differing = texts.filter(text => {
    const { rows, unclosedAt, hasStrayQuote } = new CsvRecords(text, ',')
    const relaxed = unclosedAt === null ? [...rows].map(({ cells }) => cells) : null
    const theirs = [libraryCells(text, false), libraryCells(text, true)]
    return JSON.stringify([relaxed, hasStrayQuote ? null : relaxed]) !== JSON.stringify(theirs)
  })
  t.same(differing, [])
})

t.test('a quote that is never closed is refused with the line in which it opens', async t => {
  t.throws(() => readDelimitedText('IP,Name\n10.0.0.1,"a\n10.0.0.2,b\n10.0.0.3,c\n'), {
    message: /opens in line 2 is never closed/,
  })
})

t.test("a sheet's rows keep their numbers through filters and slices", async t => {
  const { rows } = new CsvRecords('a\n\nb\n"c\nc"\n\nd', ',')
  const some = rows.filter(({ cells }) => cells[0] !== '').slice(1, 99)
  t.same([...some.column(0)], ['b', 'c\nc', 'd'])
  t.same(
    [6, 1, 3, 5, 4, 7].map(row => some.numbered(row)?.cells[0] ?? null),
    ['d', null, 'b', null, 'c\nc', null],
  )
  t.same([some.get(-1), some.get(3)], [undefined, undefined])
})

t.test('packed rows of every shape come back as they were', async t => {
  const address = { ...emptyAddress, ip: '2001:db8::1', hasOwnMask: false }
  const items: Item[] = [
    address,
    { ...address, vrf: 'blå', description: '', expiresMs: 0, prefixLength: 0, hasOwnMask: true },
    { ...address, tags: ['a'], customFields: { length: 0 }, holders: ['h'], outside: true },
    { ...emptyNetwork, cidr: '10.0.0.0/24', holdHours: null },
    { type: 'reservation', vrf: null, ip: '10.0.0.1', prefixLength: null, description: null },
    { type: 'vrf', name: 'red', description: null, tags: [] },
  ]
  const clauses = [
    clause('row-not-vlan', { text: 'x', max: 9 }),
    clause('row-free'),
    uncoded('rare'),
  ]
  const rows = Array.from({ length: 600 }, (_, row): ParsedRow => {
    const place = { row, sheet: row % 5 === 0 ? 'Büro' : null, cells: row % 4 ? ['', 'x'] : null }
    const item = items[row % (items.length + 1)]
    return item === undefined
      ? { ...place, result: 'refused', type: 'address', value: 'x', reason: clauses }
      : { ...place, item, notes: row % 3 === 0 ? clauses : [] }
  })
  const packer = new RowPacker()
  for (const row of rows) packer.add(row)
  const packed = new PackedRows(packer.finish())
  t.strictSame([...packed.all()], [...rows.entries()])
  t.strictSame(packed.at(300), rows[300])
})

t.test(
  'shown rows are read back as they were stored, and are smaller than a compressed list',
  async t => {
    const plain = Array.from({ length: 500 }, (_, n): ShownRow => {
      const [row, value] = [n + 2, `10.0.${n >> 8}.${n & 255}`]
      const verdict = { result: 'add', reason: null, clauses: [], changes: [] } as const
      return { row, sheet: null, type: 'address', value, ...verdict, cells: [`host-${n}`, value] }
    })
    const first = plain[0] as ShownRow
    const varied: ShownRow[] = [
      { ...first, row: 9, sheet: 'Büro', type: 'network', value: '10.0.0.0/24', cells: null },
      { ...first, result: 'change', changes: [{ field: 'mac', from: null, to: 'a' }], cells: [] },
      {
        ...first,
        result: 'left-out',
        value: '',
        ...reasonOf([uncoded('no address')]),
        cells: ['a', '', '1'],
      },
      { ...first, ...reasonOf([clause('row-exists'), clause('row-name'), uncoded('a; b')]) },
      first,
    ]
    for (const rows of [plain, varied, []]) t.strictSame(unpackRows(packRows(rows)), rows)
    const list = plain.map(({ clauses: _, ...row }) => row)
    const packedList = deflateRawSync(JSON.stringify(list), { level: 1 }).toString('base64')
    t.strictSame(unpackRows(packedList), plain, 'a list, as release 1.0.0 stored it, is still read')
    t.ok(packRows(plain).length < 0.7 * packedList.length)
  },
)

t.test('a set of addresses tells neighbours apart', async t => {
  const ips =
    '10.0.0.0 10.0.0.15 10.0.0.16 200.0.0.1 10.0.0.300 10.0.0.301 1:: 1::1 1::f 1::10'.split(' ')
  for (const ip of ips) {
    const set = new AddressSet().add(ip)
    t.same(
      ips.filter(other => set.has(other)),
      [ip],
    )
  }
})

t.test('the index finds the first row of an address, in whatever order they come', async t => {
  const index = new AddressIndex()
  const values = [9n, 4095n, 0n, 4096n, 5n, 9n, 0n, 4096n]
  t.same(
    values.map(
      (value, at) => index.add('default', { family: 6, value }, 1_000_000 + at) - 1_000_000,
    ),
    [0, 1, 2, 3, 4, 0, 2, 3],
  )
  t.same(index.within('default', 6, { first: 1n, last: 4096n }), [5n, 9n, 4095n, 4096n])
})

t.test('a large buffer is released, and one from the pool is left alone', async t => {
  const [large, small] = [Buffer.alloc(2 << 20), Buffer.from('IP')]
  releaseBytes(large.subarray(10))
  releaseBytes(small)
  t.same([large.length, small.toString()], [0, 'IP'])
})
