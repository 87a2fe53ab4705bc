// TSIG on its own. That other programs agree with it is tested in secondaries.long.test.ts.
import { encode } from 'dns-packet'
import {
  answerSigner,
  errorSigner,
  signRequest,
  tsigErrorOf,
} from '../../../src/dns/messages/tsig.js'
import {
  appendTsig,
  readTsig,
  type Signed,
  wireName,
} from '../../../src/dns/messages/tsig-record.js'
import { cases, isDeep } from '../../support/depth.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'

const KEY = { name: 'transfer.lab.example', secret: Buffer.alloc(32, 7) }
const NOW_MS = 1_800_000_000_000
const QUERY = encode({
  id: 77,
  questions: [{ name: 'lab.example', type: 'AXFR' }],
  additionals: [{ name: 'lab.example', type: 'TXT', data: 'something before the signature' }],
})
const request = signRequest(QUERY, KEY, NOW_MS)

function signedOf(message: Buffer): Signed {
  const signed = readTsig(message)
  if (signed === null || signed === 'damaged') throw new Error(`The message is ${signed}.`)
  return signed
}

t.test('a request is checked for its key, its MAC, its time and its truncation', async t => {
  const signed = signedOf(request.message)
  const cut = (size: number) => ({ ...signed, mac: signed.mac.subarray(0, size) })
  t.same(signed.unsigned, QUERY)
  t.equal(readTsig(QUERY), null)
  const cases = [
    [signed, KEY, 300, null],
    [signed, KEY, -300, null],
    [signed, KEY, 301, 'BADTIME'],
    [signed, KEY, -301, 'BADTIME'],
    [signed, null, 0, 'BADKEY'],
    [signed, { ...KEY, name: 'other' }, 0, 'BADKEY'],
    [{ ...signed, algorithm: wireName('hmac-sha1') }, KEY, 0, 'BADKEY'],
    [signed, { ...KEY, secret: Buffer.alloc(32) }, 301, 'BADSIG'],
    [cut(16), KEY, 0, 'BADTRUNC'],
    [cut(15), KEY, 0, 'BADSIG'],
    [cut(0), KEY, 0, 'BADSIG'],
  ] as const
  for (const [row, [tsig, key, laterSeconds, error]] of cases.entries())
    t.equal(tsigErrorOf(tsig, key, NOW_MS + laterSeconds * 1000), error, `row ${row}`)
})

t.test('a key name may be compressed and in capitals, and the id may have changed', async t => {
  const keyName = Buffer.from('\x08TRANSFER\xc0\x0c', 'latin1')
  const message = appendTsig(QUERY, { ...signedOf(request.message), keyName })
  message.writeUInt16BE(78)
  t.equal(tsigErrorOf(signedOf(message), KEY, NOW_MS), null)
})

t.test('a record that is not the last thing, or whose name is a circle, is damaged', async t => {
  const signed = signedOf(request.message)
  const keyName = Buffer.from([1, 97, 0xc0, QUERY.length])
  t.equal(readTsig(appendTsig(request.message, signed)), 'damaged')
  t.equal(readTsig(Buffer.concat([request.message, Buffer.alloc(1)])), 'damaged')
  t.equal(readTsig(appendTsig(QUERY, { ...signed, keyName })), 'damaged')
})

t.test('an answer is bound to its request, and only a right MAC gets a signed error', async t => {
  const signed = signedOf(request.message)
  const answer = signedOf(answerSigner(signed, KEY, () => NOW_MS)(QUERY))
  t.equal(tsigErrorOf(answer, KEY, NOW_MS, request.mac), null)
  t.equal(tsigErrorOf(answer, KEY, NOW_MS, Buffer.alloc(32)), 'BADSIG')

  const late = signedOf(errorSigner(signed, KEY, 'BADTIME', NOW_MS + 999_000)(QUERY))
  t.equal(tsigErrorOf(late, KEY, NOW_MS, request.mac), null)
  t.same([late.error, late.other.readUIntBE(0, 6)], [18, NOW_MS / 1000 + 999])
  for (const error of ['BADSIG', 'BADKEY'] as const)
    t.equal(signedOf(errorSigner(signed, KEY, error, NOW_MS)(QUERY)).mac.length, 0, error)
})

t.test('damaged messages never throw, and never verify with other content', async t => {
  const random = seededRandom(8945)
  const below = (limit: number) => Math.floor(random() * limit)
  const verdicts = new Set<string | null>()
  let forged = 0
  for (let round = 0; round < cases(20_000); round++) {
    const size = request.message.length
    const message = Buffer.from(request.message.subarray(0, below(8) ? size : below(size)))
    for (let left = 1 + below(3); left > 0; left--)
      message[below(message.length)] = [0, 0xc0, 250, below(256)][below(4)] as number
    const signed = readTsig(message)
    if (signed === null || signed === 'damaged') {
      verdicts.add(signed)
      continue
    }
    const error = tsigErrorOf(signed, KEY, NOW_MS)
    verdicts.add(error ?? 'verified')
    if (error !== null) errorSigner(signed, KEY, error, NOW_MS)(QUERY)
    else if (!signed.unsigned.equals(QUERY)) forged += 1
  }
  t.equal(forged, 0)
  if (isDeep) t.same([...verdicts].sort(), ['BADKEY', 'BADSIG', 'damaged', null, 'verified'])
})
