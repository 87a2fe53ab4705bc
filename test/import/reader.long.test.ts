// Tests reading import files: encodings, separators, workbooks, address notations, and files that must be refused.

import { deflateRawSync } from 'node:zlib'
import workbooks from 'node-xlsx'
import { noChoices } from '../../src/import/choices.js'
import { english } from '../../src/import/clauses/clause.js'
import { READING_CAPS } from '../../src/import/limits.js'
import { readInProcess } from '../../src/import/read-in-process.js'
import type { ParsedRow } from '../../src/import/rows.js'
import { checkUnpacked } from '../../src/import/tables/unpacked-size.js'
import { t } from '../support/tap.js'
import { parseImportFile } from './read.js'

/** Summarizes a row in one line, which starts with its row number. */
function summarize(row: ParsedRow): string {
  if (!('item' in row)) return `${row.row} ${row.result} ${row.value}: ${english(row.reason)}`
  const { item } = row
  const value =
    item.type === 'range'
      ? `${item.first}-${item.last}`
      : item.type === 'network'
        ? item.cidr
        : 'ip' in item
          ? item.ip
          : ''
  return `${row.row} ${item.type} ${value}`
}

const read = (text: string | Buffer) => parseImportFile(Buffer.from(text as string))
const rowsOf = (text: string | Buffer) => read(text).rows.map(summarize)

const officePlan = [
  'IP-Plan Büro;;;',
  'Netz: 10.0.0.0/24;;;',
  ';;;',
  'IP-Adresse;Hostname;MAC-Adresse;Status',
  '10.0.0.1;fw;0000.5e00.5301;belegt',
  '10.0.0.2;;;frei',
  '10.0.0.10-20;;;reserviert',
  '10.0.0.300;typo;;belegt',
  '10.0.0.30;"nas; old";;belegt',
]
const expected = [
  '2 network 10.0.0.0/24',
  '5 address 10.0.0.1',
  '6 left-out 10.0.0.2: the file marks it as free',
  '7 range 10.0.0.10-10.0.0.20',
  '8 refused 10.0.0.300: octet 300 is above 255',
  '9 address 10.0.0.30',
]

t.test(
  'a table gives the same rows in every encoding, with every separator and line ending',
  async t => {
    const text = officePlan.join('\n')
    const withBom = (encoding: BufferEncoding) => Buffer.from(`\ufeff${text}`, encoding)
    t.same(rowsOf(text), expected)
    t.same(rowsOf(withBom('utf8')), expected, 'UTF-8 with a BOM')
    t.same(rowsOf(withBom('utf16le')), expected, 'UTF-16LE with a BOM')
    t.same(rowsOf(Buffer.from(text, 'utf16le')), expected, 'UTF-16LE without a BOM')
    t.same(rowsOf(withBom('utf16le').swap16()), expected, 'UTF-16BE')
    t.same(rowsOf(officePlan.join('\r\n')), expected, 'CRLF')
    t.same(rowsOf(officePlan.join('\r')), expected, 'CR')
    t.same(rowsOf(text.replaceAll('; ', '').replaceAll(';', '\t')), expected, 'tabs')
    t.same(rowsOf(text.replaceAll('; ', '').replaceAll(';', ',')), expected, 'commas')
    const windows = read(Buffer.from(text, 'latin1'))
    t.same(windows.rows.map(summarize), expected, 'Windows-1252')
    t.match(windows.notes, [/windows-1252.*Büro/])
    const withSepLine = rowsOf(`sep=;\n${text}`)
    t.equal(withSepLine[0], '3 network 10.0.0.0/24', 'row numbers include the sep= line')
  },
)

t.test('a workbook gives the same rows as the CSV', async t => {
  const data = officePlan.map(line => line.replace('; old', '').replaceAll('"', '').split(';'))
  const book = workbooks.build([
    { name: 'Plan', data, options: {} },
    { name: 'Other', data: [['nothing', 'of ours']], options: {} },
  ])
  const reading = parseImportFile(Buffer.from(book))
  t.equal(reading.kind, 'xlsx')
  t.same(reading.rows.map(summarize), expected)
  t.match(reading.notes, [/'Other'/])
})

t.test('cells that a spreadsheet program has changed are refused with the cause', async t => {
  const data = [
    ['IP', 'Name'],
    [10.1, 'a'],
    [168427779, 'b'],
    [new Date('2026-10-20'), 'c'],
    ['="10.0.0.9"', 'd'],
  ]
  const book = workbooks.build([{ name: 'Plan', data, options: {} }])
  t.match(parseImportFile(Buffer.from(book)).rows.map(summarize), [
    /2 refused 10.1: the spreadsheet program changed this cell/,
    /3 refused 168427779: .* may stand for 10\.10\.1\.3/,
    /4 refused 2026-10-20: the spreadsheet program changed/,
    '5 address 10.0.0.9',
  ])
})

t.test('every notation of an address', async t => {
  const cells: readonly [string, ...string[]][] = [
    ['10.0.0.5/24', '2 address 10.0.0.5'],
    ['10.0.0.0/24', '2 network 10.0.0.0/24'],
    ['10.0.0.10 - 10.0.0.20', '2 range 10.0.0.10-10.0.0.20'],
    ['10.0.0.10–20', '2 range 10.0.0.10-10.0.0.20'],
    ['10.0.0.10 bis .20', '2 range 10.0.0.10-10.0.0.20'],
    [
      '10.0.0.20-10',
      '2 refused 10.0.0.20-10: the range ends (10.0.0.10) before it starts (10.0.0.20)',
    ],
    ['"10.0.0.1, 10.0.0.2"', '2 address 10.0.0.1', '2 address 10.0.0.2'],
    ["['10.0.0.1']", '2 address 10.0.0.1'],
    ['10.1.1.x', '2 network 10.1.1.0/24'],
    ['010.001.001.010', '2 address 10.1.1.10'],
    [
      '10.01.1.1',
      '2 refused 10.01.1.1: octet 01 has a leading zero, which some programs read as octal',
    ],
    ['[2001:db8::1]', '2 address 2001:db8::1'],
    ['fe80::1%eth0', '2 address fe80::1'],
    ['::ffff:10.0.0.1', '2 address 10.0.0.1'],
    [
      'DHCP (10.1.1.100+)',
      "2 left-out DHCP (10.1.1.100+): 'DHCP (10.1.1.100+)' is not an address, although it contains one",
    ],
  ]
  for (const [cell, ...rows] of cells) t.same(rowsOf(`IP;Name\n${cell};host`), rows, cell)
})

t.test('an unsupported, damaged or oversized file is refused with a clear message', async t => {
  const assertRefused = (bytes: string | Buffer, reason: string, message: RegExp) =>
    t.throws(() => read(bytes), { reason, message })
  assertRefused('', 'file-empty', /empty/)
  assertRefused('%PDF-1.7 …', 'file-unknown', /This is a PDF/)
  assertRefused(Buffer.from([1, 0, 2, 0, 0, 0, 3]), 'file-unknown', /neither text nor a workbook/)
  assertRefused('IP,Name\n"10.0.0.1,open\n', 'file-not-readable', /quote .* never closed/)
  assertRefused(`IP,Name\n${'x,'.repeat(100_000)}`, 'file-too-large', /columns/)
  assertRefused(`IP,Name\n${'1,a\n'.repeat(1_100_001)}`, 'file-too-large', /1100000 rows/)
  assertRefused(Buffer.from('PK\x03\x04 cut off', 'latin1'), 'file-not-readable', /damaged/)
  assertRefused(encryptedWorkbook(), 'file-encrypted', /has a password/)
  const megabyte = 1024 * 1024
  const limits = { bytesMax: megabyte, cellsMax: 1 }
  t.throws(() => checkUnpacked(zipBomb(8 * megabyte), limits), /Unpacked/)
})

t.test('reading is ended when it takes too much time or memory', async t => {
  const file = () => Buffer.from(`IP,Name\n${'10.0.0.1,a\n'.repeat(500_000)}`)
  const readWithin = (caps: Partial<typeof READING_CAPS>) =>
    readInProcess(file(), noChoices, new AbortController().signal, {
      caps: { ...READING_CAPS, ...caps },
    })
  await t.rejects(readWithin({ timeMs: 1 }), { reason: 'file-too-slow', message: /too long/ })
  await t.rejects(readWithin({ memoryMb: 64 }), { reason: 'file-too-large', message: /memory/ })
})

/**
 * A minimal password-protected workbook: an OLE compound file with the two streams that Excel writes, both empty. The
 * offsets and values follow the MS-CFB specification.
 */
function encryptedWorkbook(): Buffer {
  const [sectorBytes, endOfChain, noEntry] = [512, 0xfffffffe, 0xffffffff]
  const file = Buffer.alloc(3 * sectorBytes)
  Buffer.from('d0cf11e0a1b11ae1', 'hex').copy(file)
  // Header: minor and major version, byte order, log2 of the sector size and of the mini sector size.
  for (const [at, value] of [
    [24, 0x3e],
    [26, 3],
    [28, 0xfffe],
    [30, 9],
    [32, 6],
  ] as const)
    file.writeUInt16LE(value, at)
  // Header: number of FAT sectors, first directory sector, mini stream cutoff, no mini FAT, no DIFAT sectors.
  for (const [at, value] of [
    [44, 1],
    [48, 1],
    [56, 4096],
    [60, endOfChain],
    [68, endOfChain],
  ] as const)
    file.writeUInt32LE(value, at)
  // The FAT is in sector 0, and the directory in sector 1.
  file.fill(0xff, 80, 2 * sectorBytes)
  file.writeUInt32LE(0, 76)
  file.writeUInt32LE(0xfffffffd, sectorBytes)
  file.writeUInt32LE(endOfChain, sectorBytes + 4)
  for (const [at, name] of ['Root Entry', 'EncryptionInfo', 'EncryptedPackage', ''].entries()) {
    const entry = file.subarray(2 * sectorBytes + at * 128)
    entry.write(name, 'utf16le')
    entry.writeUInt16LE(name === '' ? 0 : 2 * name.length + 2, 64)
    entry.writeUInt8(name === '' ? 0 : at === 0 ? 5 : 2, 66)
    entry.writeUInt8(1, 67)
    entry.writeUInt32LE(noEntry, 68)
    entry.writeUInt32LE(at === 1 ? 2 : noEntry, 72)
    entry.writeUInt32LE(at === 0 ? 1 : noEntry, 76)
    entry.writeUInt32LE(endOfChain, 116)
  }
  return file
}

/** A ZIP file with one entry of `size` bytes that claims to have only 10. */
function zipBomb(size: number): Buffer {
  const data = deflateRawSync(Buffer.alloc(size))
  const name = Buffer.from('xl/workbook.xml')
  const local = Buffer.alloc(30)
  local.writeUInt32LE(0x04034b50, 0)
  local.writeUInt16LE(8, 8)
  local.writeUInt16LE(name.length, 26)
  const entry = Buffer.alloc(46)
  entry.writeUInt32LE(0x02014b50, 0)
  entry.writeUInt16LE(8, 10)
  entry.writeUInt32LE(data.length, 20)
  entry.writeUInt32LE(10, 24)
  entry.writeUInt16LE(name.length, 28)
  const end = Buffer.alloc(22)
  end.writeUInt32LE(0x06054b50, 0)
  end.writeUInt16LE(1, 10)
  end.writeUInt32LE(local.length + name.length + data.length, 16)
  return Buffer.concat([local, name, data, entry, name, end])
}
