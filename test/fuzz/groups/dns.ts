// DNS queries, transfer requests and updates, through the server and the ledger to the encoded answer.
// An input is a mode byte, which is described in ../dns/seeds.ts, followed by a message.
import assert from 'node:assert/strict'
import type { Socket } from 'node:net'
import { Readable } from 'node:stream'
import { Cursor } from '../../../src/dns/messages/cursor.js'
import { readTsig, sized } from '../../../src/dns/messages/tsig-record.js'
import { converse } from '../../../src/dns/tcp.js'
import { readUpdateHead } from '../../../src/dns/update/read-update.js'
import {
  HEADER_BYTES,
  isQuestion,
  isUpdate,
  readQuery,
  udpBytesMax,
} from '../../../src/dns/wire.js'
import { transferRequest } from '../../dns/transfer/transfer-client.js'
import { KEY, rcodeOf, signed } from '../../dns/update/update-client.js'
import { modes, seeds } from '../dns/seeds.js'
import { openSite, SECONDARY, type Site, TRANSFER_KEY, ZONE } from '../dns/site.js'
import type { FuzzTarget, Outcome } from '../target.js'

/** Later messages meet the records of earlier updates, until the site is replaced after one of these counts. */
const UPDATES_PER_SITE = 300
const INPUTS_PER_SITE = 5000
const CHUNK_BYTES = 37
/** An answer's TSIG record can have a longer MAC than the request's, and the server's time. */
const SIGNATURE_GROWTH_BYTES = 38
const REFUSALS = ['FORMERR', 'NOTIMP', 'REFUSED', 'NOTAUTH', 'NOTZONE']

export async function createTarget(): Promise<FuzzTarget> {
  let site = await openSite()
  let inputCount = 0
  return {
    seeds: seeds(),
    keywords: ['\x04corp\x07example\0', '\x07in-addr\x04arpa\0', '\x01*', '\x08transfer\0'],
    inputBytesMax: 2048,
    async run(input) {
      inputCount += 1
      if (inputCount > INPUTS_PER_SITE || site.gateway.submitsAsked.length >= UPDATES_PER_SITE) {
        await site.close()
        site = await openSite()
        inputCount = 0
      }
      return receive(site, input[0] ?? 0, input.subarray(1))
    },
    close: () => site.close(),
  }
}

async function receive(site: Site, mode: number, bytes: Buffer): Promise<Outcome> {
  const revisionOfZone = () => site.gateway.store.reads.zones().byName(ZONE)?.changed
  const before = revisionOfZone()
  const answers = await send(site, mode, bytes)
  checkExchange(site, answers)
  if (revisionOfZone() !== before) {
    // Whatever an update has stored must be fit to be sent again.
    const request = transferRequest(ZONE).subarray(2)
    checkExchange(site, await send(site, modes.tcp | modes.transferKey, request))
  }
  const last = answers.at(-1)
  return last === undefined || REFUSALS.includes(rcodeOf(last)) ? 'refusal' : 'result'
}

function send(site: Site, mode: number, bytes: Buffer): Promise<Buffer[]> {
  if (mode & modes.stream) return overTcp(site, bytes)
  const key = mode & modes.updateKey ? KEY : mode & modes.transferKey ? TRANSFER_KEY : null
  const canBeSigned = bytes.length >= HEADER_BYTES && bytes.readUInt16BE(10) < 0xffff
  const message = key !== null && canBeSigned ? signed(bytes, key) : bytes
  return mode & modes.tcp ? overTcp(site, sized(message)) : overUdp(site, message)
}

async function overUdp({ server }: Site, message: Buffer): Promise<Buffer[]> {
  const answer = await new Promise<Buffer | null>(finish =>
    server.receive(message, { address: SECONDARY, stream: null, finish }),
  )
  assert.equal(answer !== null, isQuestion(message), 'exactly the questions are answered')
  if (answer === null) return []
  const query = isUpdate(message) ? readUpdateHead(message) : readQuery(message)
  // The question and the key's name are echoed even if they alone exceed the limit.
  const bytesMax = Math.max(udpBytesMax(query), message.length + SIGNATURE_GROWTH_BYTES)
  assert.ok(answer.length <= bytesMax, `the answer has ${answer.length} bytes`)
  assert.equal(answer.readUInt16BE(), message.readUInt16BE(), 'the answer has the same id')
  return [answer]
}

async function overTcp({ server }: Site, stream: Buffer): Promise<Buffer[]> {
  const chunks: Buffer[] = []
  for (let at = 0; at < stream.length; at += CHUNK_BYTES)
    chunks.push(stream.subarray(at, at + CHUNK_BYTES))
  const answers: Buffer[] = []
  const socket = Object.assign(Readable.from(chunks), {
    remoteAddress: SECONDARY,
    write(frame: Buffer, done: () => void): void {
      answers.push(frame.subarray(2))
      done()
    },
  })
  await converse(socket as unknown as Socket, server, () => {})
  return answers
}

function checkExchange({ logged }: Site, answers: readonly Buffer[]): void {
  for (const { err, cause, detail = '' } of logged.splice(0)) {
    if (err !== undefined) throw err
    assert.notEqual(cause, 'failed', `the ledger failed: ${detail}`)
    // The parser refuses with a RangeError, so one that Node.js has thrown would pass for a refusal.
    if (cause === 'malformed') assert.doesNotMatch(detail, /out of range|buffer bounds|^Invalid /)
  }
  for (const answer of answers) checkAnswer(answer)
}

function checkAnswer(answer: Buffer): void {
  assert.ok(!isQuestion(answer), 'the answer is marked as a response')
  assert.notEqual(readTsig(answer), 'damaged')
  const cursor = new Cursor(answer, 4)
  const questionCount = cursor.number(2)
  const recordCount = cursor.number(2) + cursor.number(2) + cursor.number(2)
  for (let n = 0; n < questionCount + recordCount; n++) {
    cursor.name()
    cursor.take(n < questionCount ? 4 : 8)
    if (n >= questionCount) cursor.sized()
  }
  assert.equal(cursor.at, answer.length, 'the answer ends with its last record')
}
