// Answers AXFR (RFC 5936) and IXFR (RFC 1995), a few at a time and one message per event loop turn.
import { lossOfKey, serialOf, type Zone } from '../../ledger/index.js'
import { type Log, Turns } from '../../lib/index.js'
import { type Access, LOCAL_READ, NOBODY, type Service } from '../../service/index.js'
import type { Asker } from '../asker.js'
import { encodeReply, nsOf, type Query, type Reply, type ResourceRecord, soaOf } from '../wire.js'
import { readDifference, revisionOfSerial } from './difference.js'
import { WholeFirst } from './full-transfer-first.js'

export const transferKinds = ['full', 'incremental', 'soa', 'refused', 'failed'] as const
type TransferKind = (typeof transferKinds)[number]

export type TransferDependencies = {
  readonly service: Service
  readonly log: Log
  readonly isOpen: boolean
  readonly count: (kind: TransferKind) => void
}
/** `zone` is the row that the records belong to. */
type Part = { readonly zone: Zone; readonly records: readonly ResourceRecord[] }
type Send = (reply: Reply) => Promise<void>

/** The others wait, as a secondary that starts asks for all its zones together. */
const RUNNING_MAX = 2
/** Less than a connection may be idle. */
const WAIT_MS = 5000
/** 16 KB, less what header, question, OPT and TSIG may take. */
const RECORDS_BYTES_MAX = 16_384 - 1024
/** The most that a record takes beyond its name and text: fixed fields, an IPv6 address or a TXT's lengths. */
const RECORD_EXTRA_BYTES = 32

export class Transfers {
  readonly #dependencies: TransferDependencies
  readonly #access: Access
  readonly #turns = new Turns(RUNNING_MAX, WAIT_MS)
  readonly #wholeFirst = new WholeFirst()
  readonly #closing = new AbortController()

  constructor(dependencies: TransferDependencies) {
    this.#dependencies = dependencies
    this.#access = dependencies.service.as(NOBODY, WAIT_MS)
  }

  close(): void {
    this.#closing.abort()
  }

  /**
   * Call it after a linearizable read, and for a signed question only once `authenticate` has found no fault.
   * @returns the last message of the answer; the others have been streamed. Never rejects.
   */
  async answer(query: Query, asker: Asker, zone: Zone): Promise<Reply> {
    const { log, count } = this.#dependencies
    const about = { zone: zone.name, secondary: asker.address }
    try {
      const [kind, reply] = await this.#decide(query, asker, zone)
      count(kind)
      log.debug({ ...about, kind }, 'answered a request for a zone transfer')
      return reply
    } catch (error) {
      count('failed')
      if (!this.#closing.signal.aborted) log.warn({ ...about, err: error }, 'zone transfer failed')
      return { rcode: 'SERVFAIL' }
    }
  }

  async #decide(query: Query, asker: Asker, zone: Zone): Promise<[TransferKind, Reply]> {
    const { stream } = asker
    if (!this.#mayTransfer(query, asker, zone)) return ['refused', { rcode: 'REFUSED' }]
    const isIncremental = query.type === 'IXFR'
    const serial = isIncremental ? (query.records?.serial ?? null) : null
    if (isIncremental && serial === null) return ['refused', { rcode: 'FORMERR' }]
    const since = serial === null ? null : revisionOfSerial(zone, serial)
    // Also for a newer serial than ours (RFC 1995, section 2).
    const isCurrent = serial !== null && ((serial - serialOf(zone)) | 0) >= 0
    if (stream === null || isCurrent) return ['soa', replyOf(zone, [soaOf(zone)])]

    const send: Send = reply => stream(encodeReply(query, reply))
    const read = async () => (await this.#access.read(LOCAL_READ)).reads
    // A scan must not begin under the read lock that the questions of this slice share.
    await Promise.resolve()
    return this.#turns.run(async () => {
      const isKnown =
        since !== null && this.#wholeFirst.allowsDifference(zone, asker.address, since)
      const difference = isKnown ? await readDifference(zone, since, read) : null
      if (since === null || difference === null) {
        this.#wholeFirst.noteWhole(zone, asker.address)
        return ['full', await sendParts(this.#wholeZone(zone), send)]
      }
      const [current, old] = [soaOf(zone), soaOf({ ...zone, changed: since })]
      const records = [current, old, ...difference.deleted, current, ...difference.added]
      return ['incremental', await sendParts([{ zone, records }], send)]
    })
  }

  #mayTransfer(query: Query, asker: Asker, zone: Zone): boolean {
    const { address, stream, hasTransferKey, updateKey: key } = asker
    if (query.name !== zone.name || (stream === null && query.type !== 'IXFR')) return false
    // A link-local source comes with its interface: fe80::1%eth0.
    const [source] = address.split('%')
    const isListed = zone.secondaries.some(secondary => secondary.address === source)
    if (isListed && (zone.tsig === null || hasTransferKey)) return true
    if (!key?.mayTransfer || key.zoneId !== zone.id) return false
    const { service, isOpen } = this.#dependencies
    const now = { timeMs: service.nowMs(), isOpen }
    return lossOfKey(this.#access.view.reads.identities(), key, now, 'transfer') === null
  }

  async *#wholeZone({ id }: Zone): AsyncGenerator<Part> {
    let isFirst = true
    for await (const part of this.#access.view.scans.zone(id, this.#closing.signal)) {
      const { zone } = part
      if (isFirst) yield { zone, records: [soaOf(zone), ...nsOf(zone)] }
      isFirst = false
      yield part
    }
  }
}

/** Adds the closing SOA. @returns the last message, which is not sent */
async function sendParts(parts: AsyncIterable<Part> | Part[], send: Send): Promise<Reply> {
  let zone: Zone | null = null
  let [answers, bytes]: [ResourceRecord[], number] = [[], 0]
  const withEnd = async function* (): AsyncGenerator<Part> {
    yield* parts
    if (zone !== null) yield { zone, records: [soaOf(zone)] }
  }
  for await (const part of withEnd()) {
    zone = part.zone
    for (const record of part.records) {
      const size =
        record.name.length + Buffer.byteLength(record.strings ?? record.data) + RECORD_EXTRA_BYTES
      if (bytes + size > RECORDS_BYTES_MAX) {
        await send(replyOf(zone, answers))
        ;[answers, bytes] = [[], 0]
      }
      answers.push(record)
      bytes += size
    }
  }
  // Without a part, the zone was deleted before the scan began.
  return zone === null ? { rcode: 'REFUSED' } : replyOf(zone, answers)
}

function replyOf(zone: Zone, answers: readonly ResourceRecord[]): Reply {
  return { rcode: 'NOERROR', zone, answers }
}
