// Makes records near the border of what is valid, and asks the real BIND which of them it reads.
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { bytesOfData, numberOfType, readData, typeOfNumber } from '../../src/ledger/index.js'
import { isFailure } from '../../src/lib/index.js'

export type Sample = { readonly type: string; readonly data: string }

const range = (first: number, last: number): number[] =>
  Array.from({ length: last - first + 1 }, (_, n) => first + n)
/** Those with plain data, and those that are refused by their type. */
const LEFT_OUT = [1, 2, 3, 4, 5, 6, 16, 24, 28, 30, 39, 41, 46, 47, 48, 50, 51, 59, 60, 63]
const TYPES = [...range(1, 70), ...range(99, 110), ...range(256, 266), 32_768, 32_769, 65_533]
  .filter(number => !LEFT_OUT.includes(number))
  .map(typeOfNumber)

const piecesOf = (pieces: string, maxLength: number): fc.Arbitrary<string> =>
  fc.array(fc.constantFrom(...pieces.split(' ')), { maxLength }).map(all => all.join(''))

const opaque = (digits: string): string => `\\# ${digits.length / 2} ${digits}`

const hex = piecesOf(
  `00 00 00 0000 01 01 0001 0002 02 03 04 05 06 08 20 21 40 78 80 81 c0 fd fe ff 31 0161 016100 0431323334 c00c 0a000001 00011803 000140 ${'ab'.repeat(16)} ${'cd'.repeat(20)}`,
  7,
)
const pattern = piecesOf(
  String.raw`a a z 4 . ( ( ) ) (a) | * + ? ^ $ [ [ [^ ] ] - - [a-z] [a {2} {1,3} {3,1} {256} {1, { } , \\1 \\2 \\+ \\! [:digit:] [:x:] [.a.] [.ab.] [..] [=a=] : = \200`,
  6,
)
const brackets = piecesOf('a z A - - - ^ [ ] ][ [:digit:] [.a.] [.ab.] [=a=] [. .] : \\200', 5)
const replacement = piecesOf(String.raw`x x x x \\1 \\2 \\0 \\\\ \\! \000`, 2)
const path = piecesOf(
  String.raw`q {?dns} {dns} {?dns {?dns {?a, {a { } } } dns , , ? + . _ - = * :1 :0 :9999 :10000 %41 %4 % \195\169 \195 \000 \032`,
  5,
)

/** Valid data of the types that chance seldom hits, cut where a piece may be changed. */
const VALID: { readonly [type: string]: string } = {
  X25: '04 31 32 33 34',
  KEY: '00 00 03 fd 01 61 00 ab',
  PX: '0001 01 61 00 01 62 00',
  A6: '79 01 01 61 00',
  APL: '00 01 18 03 0a 00 01 00 02 80 81 fd',
  IPSECKEY: '0a 03 02 01 61 00 ab',
  HIP: '01 02 00 01 ab cd 01 61 00',
  CSYNC: '00000001 0003 00 01 40 01 02 00 80',
  HTTPS: '00 01 00 0000 0002 00 01 0001 0003 02 68 32 00 05 0001 ab 00 08 0000',
  DS: `0001 0d 02 ${'ab'.repeat(20)} ${'cd'.repeat(12)}`,
  LOC: '00 12 16 13 80 000000 80 000000 00 989680',
  CAA: '00 01 61 62',
  TYPE260: '0a 83 01 61 00',
}
const changed: fc.Arbitrary<Sample> = fc
  .tuple(
    fc.constantFrom(...Object.entries(VALID)),
    fc.array(fc.tuple(fc.nat(), piecesOf('00 00 01 02 03 04 05 06 07 20 21 40 80 81 c0 ff', 2)), {
      maxLength: 2,
    }),
  )
  .map(([[type, valid], changes]) => {
    const pieces = valid.split(' ')
    for (const [at, piece] of changes) pieces[at % pieces.length] = piece
    return { type, data: opaque(pieces.join('')) }
  })

const samples: fc.Arbitrary<Sample> = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.record({
      type: fc.constantFrom(...TYPES),
      data: hex.map(opaque),
    }),
  },
  fc
    .tuple(pattern, replacement)
    .map(([from, to]) => ({ type: 'NAPTR', data: `1 1 u sip "!${from}!${to}!" .` })),
  { weight: 3, arbitrary: changed },
  brackets.map(members => ({ type: 'NAPTR', data: `1 1 u sip "![${members}]!x!" .` })),
  fc
    .tuple(fc.constantFrom(0, 1, 1, 1), fc.constantFrom('', 'alpn=h2'), path)
    .map(([priority, alpn, rest]) => ({
      type: 'SVCB',
      data: `${priority} . ${alpn} dohpath="/${rest}"`,
    })),
)

/** As release 1.3.0 would store them, each once. */
export async function generatedRecords(count: number, seed: number): Promise<Sample[]> {
  const stored = new Map<string, Sample>()
  for (const sample of await fc.sample(fc.noBias(samples), { numRuns: count, seed })) {
    const read = readData('corp.example', sample)
    if (!isFailure(read)) stored.set(`${sample.type} ${read.data}`, { type: sample.type, ...read })
  }
  return [...stored.values()]
}

/** BIND reads `\# …` with the code that reads a transfer, and names each line that it refuses. */
export function refusedByBind(records: readonly Sample[], directory: string): Set<Sample> {
  const lines = records.map((record, at) => {
    const bytes = Buffer.from(bytesOfData(record), 'latin1')
    return `r${at} TYPE${numberOfType(record.type)} \\# ${bytes.length} ${bytes.toString('hex')}`
  })
  const file = join(directory, 'generated')
  writeFileSync(file, ['@ 60 SOA x. x. 1 1 1 1 1', '@ NS x.', ...lines, ''].join('\n'))
  const flags = ['-i', 'none', '-k', 'ignore', '-m', 'ignore']
  const { stdout } = spawnSync('named-checkzone', [...flags, 'corp.example', file], {
    encoding: 'utf8',
    maxBuffer: 1 << 28,
  })
  const numbers = [...stdout.matchAll(/^dns_rdata_fromtext: .*?generated:(\d+):/gm)]
  return new Set(numbers.flatMap(([, line]) => records[Number(line) - 3] ?? []))
}
