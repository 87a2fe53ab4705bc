// Whatever the parser of plain questions accepts, the general parser reads in the same way.
import { isDeepStrictEqual } from 'node:util'
import dnsPacket, { type Packet } from 'dns-packet'
import { readPlainQuery } from '../../src/dns/plain-query.js'
import { isQuestion, type Query, readAnyQuery } from '../../src/dns/wire.js'
import { seededRandom } from '../support/seeded-random.js'
import { t } from '../support/tap.js'

const random = seededRandom(1)
const below = (limit: number) => Math.floor(random() * limit)
const pick = <T>(items: readonly T[]) => items[below(items.length)] as T
const LABELS = ['a', 'Web', '_sip', 'x-1', 'CORP', '10', 'z'.repeat(59)]
const TYPES = ['A', 'NS', 'CNAME', 'PTR', 'MX', 'TXT', 'AAAA', 'SRV', 'UNKNOWN_65']
const COOKIE = { code: 10, data: Buffer.alloc(8, 7) }

function question(name = Array.from({ length: 1 + below(4) }, () => pick(LABELS)).join('.')) {
  const [flags, options] = [pick([0, 0x8000, 1]), pick([[], [COOKIE]])]
  const opt = { type: 'OPT', name: '.', udpPayloadSize: below(5000), flags, options }
  return dnsPacket.encode({
    id: below(65_536),
    flags: pick([0, 0x100, 0x120, 0x10]),
    questions: [{ name, type: pick(TYPES) }],
    additionals: pick([[], [opt]]),
  } as Packet)
}

function damaged(good: Buffer): Buffer {
  const bytes = Buffer.concat([good, Buffer.alloc(pick([0, 0, 0, 1, 11]))])
  for (let changes = below(3); changes > 0; changes--)
    bytes[below(bytes.length)] = [0, 1, 12, 41, 46, 64, 0xc0, 0xff][below(16)] ?? below(256)
  return below(4) === 0 ? bytes.subarray(0, below(bytes.length)) : bytes
}

function isReadAlike(plain: Query): boolean {
  const [ours, theirs] = [plain, readAnyQuery(plain.bytes)].map(query => {
    const { questionEnd, name, type, fault, edns } = query
    return [questionEnd, name, type, fault, edns?.udpPayloadSize, edns?.flags]
  })
  return isDeepStrictEqual(ours, theirs)
}

t.test('usual questions are plain', async t => {
  const wrong = Array.from({ length: 3000 }, () => question()).filter(bytes => {
    const plain = readPlainQuery(bytes)
    return plain === null || !isReadAlike(plain)
  })
  t.strictSame(wrong.slice(0, 3), [])
})

t.test('a damaged question is read alike, or left to the general parser', async t => {
  const packets = Array.from({ length: 30_000 }, () => damaged(question())).filter(isQuestion)
  const accepted = packets.flatMap(bytes => readPlainQuery(bytes) ?? [])
  t.strictSame(accepted.filter(plain => !isReadAlike(plain)).slice(0, 3), [])
  t.ok(accepted.length > 3000 && accepted.length < 20_000, `${accepted.length} were accepted`)
})

t.test('the longest name is plain; a longer one, the root and odd letters are not', async t => {
  const long = (last: number) => [63, 63, 63, last].map(size => 'a'.repeat(size)).join('.')
  t.ok(isReadAlike(readPlainQuery(question(long(61))) as Query))
  for (const name of [long(62), 'a'.repeat(64), '.', '*.example', '\u212a.example'])
    t.equal(readPlainQuery(question(name)), null, name)
})
