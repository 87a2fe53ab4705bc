// Takes questions from the sockets, lets them wait for a linearizable read, and answers them.
import type { Registry } from '@prometheus-io/client'
import { allowList } from '../ledger/index.js'
import type { Log } from '../lib/index.js'
import { addGauge, addTally } from '../observe/index.js'
import { type Reading, ReadQueue, type Service } from '../service/index.js'
import { AnswerCache } from './answer-cache.js'
import { type Asker, type DropReason, dropReasons, type Receiver } from './asker.js'
import { type Address, Listeners } from './listeners.js'
import { resolve } from './resolve.js'
import { type Authenticated, authenticate, isSigned } from './transfer/authenticate.js'
import { Notifier } from './transfer/notifier.js'
import { Transfers, transferKinds } from './transfer/transfers.js'
import { readUpdateHead } from './update/read-update.js'
import { Updates } from './update/updates.js'
import {
  encodeReply,
  isNameError,
  isQuestion,
  isUpdate,
  MESSAGE_BYTES_MAX,
  type Query,
  type Rcode,
  type Reply,
  rcodes,
  readQuery,
  udpBytesMax,
} from './wire.js'

export type DnsOptions = {
  readonly listen: readonly Address[]
  readonly allow: readonly string[]
  readonly staleForMs: number
  readonly updatesPerMinute: number
  /** The node needs no sign-in, so keys without an owner work. */
  readonly isOpen: boolean
}
export type DnsDependencies = { readonly log: Log; readonly registry: Registry }

/** Not decoded yet, so that a question that is dropped costs little. */
type Question = { readonly bytes: Buffer; readonly asker: Asker }

const QUEUE = { timeoutMs: 1000, waitingMax: 10_000, onlyReads: true }
/** A secondary would take an old serial for the newest. */
const NEVER_STALE = ['SOA', 'AXFR', 'IXFR']

export class DnsServer implements Receiver {
  readonly allows: (address: string) => boolean
  readonly #options: DnsOptions
  readonly #log: Log
  readonly #listeners: Listeners
  readonly #closers: (() => void)[] = []
  readonly #answered: (value: string) => void
  readonly #dropped: (value: string) => void
  readonly #transferred: (value: string) => void
  readonly #updated: (value: string) => void
  readonly #cache = new AnswerCache()
  #service: Service | null = null
  #transfers: Transfers | null = null
  #updates: Updates | null = null
  #queue: ReadQueue<Question> | null = null
  #hasLoggedBug = false

  constructor(options: DnsOptions, { log, registry }: DnsDependencies) {
    this.#options = options
    this.#log = log
    this.#listeners = new Listeners(options.listen, this, log)
    this.allows = allowList(options.allow)
    const counter = (name: string, help: string, label: string, values: readonly string[]) =>
      addTally(registry, { name, help, label }, values)
    this.#answered = counter('ipam_dns_answers_total', 'DNS answers', 'rcode', Object.keys(rcodes))
    const dropped = 'DNS packets and connections that got no answer'
    this.#dropped = counter('ipam_dns_dropped_total', dropped, 'reason', dropReasons)
    const transfers = 'Requests for AXFR and IXFR'
    this.#transferred = counter('ipam_dns_transfers_total', transfers, 'kind', transferKinds)
    this.#updated = counter('ipam_dns_updates_total', 'DNS updates', 'rcode', Object.keys(rcodes))
    addGauge(registry, 'ipam_dns_cut_off', '1 while DNS answers without a majority', () =>
      Number(this.#queue?.isCutOff ?? false),
    )
  }

  /** Until `serve`, the answer is SERVFAIL. @throws an error with a sentence for the operator */
  listen(): Promise<void> {
    return this.#listeners.open()
  }

  /** The addresses on which it cannot listen yet, each with the system's code for why. */
  waitingAddresses(): [address: string, code: string][] {
    return this.#listeners.waiting()
  }

  serve(service: Service): void {
    const dependencies = { service, log: this.#log, isOpen: this.#options.isOpen }
    const transfers = new Transfers({ ...dependencies, count: this.#transferred })
    const hosts = (): string[] => this.#listeners.listening().map(({ host }) => host)
    const notifier = new Notifier(hosts, dependencies)
    this.#closers.push(
      () => transfers.close(),
      () => notifier.close(),
    )
    this.#service = service
    this.#transfers = transfers
    this.#updates = new Updates(this.#options.updatesPerMinute, {
      ...dependencies,
      count: this.#updated,
    })
    this.#queue = new ReadQueue(service, QUEUE, (question, reading) =>
      this.#handle(question, reading),
    )
  }

  close(): void {
    this.#queue?.close()
    this.#listeners.close()
    for (const close of this.#closers.splice(0)) close()
  }

  receive(bytes: Buffer, asker: Asker): void {
    if (!isQuestion(bytes)) this.#drop(asker, 'not-a-question')
    else if (this.#queue === null) this.#handle({ bytes, asker }, { view: null, cutOffMs: null })
    else if (!this.#queue.add({ bytes, asker })) this.#drop(asker, 'overloaded')
  }

  countDrop(reason: DropReason): void {
    this.#dropped(reason)
  }

  #drop(asker: Asker, reason: DropReason): void {
    this.countDrop(reason)
    asker.finish(null)
  }

  #handle(question: Question, reading: Reading): void {
    const { bytes } = question
    const query = isUpdate(bytes) ? readUpdateHead(bytes) : readQuery(bytes)
    let { asker } = question
    const onBug = (error: unknown): void => {
      // Anybody may ask, so a question that meets a bug must neither end the node nor fill its log.
      const level = this.#hasLoggedBug ? 'debug' : 'error'
      this.#log[level]({ err: error, name: query.name }, 'a DNS question could not be answered')
      this.#hasLoggedBug = true
      this.#send(query, asker, { rcode: 'SERVFAIL' })
    }
    try {
      const { view, cutOffMs } = reading
      const known = view !== null && cutOffMs === null ? this.#cache.get(query, view) : null
      if (known !== null) {
        this.#finish(asker, known, isNameError(known) ? 'NXDOMAIN' : 'NOERROR')
        return
      }
      const signed =
        isUpdate(bytes) || isSigned(query) ? this.#authenticate(query, asker, reading) : null
      asker = signed?.asker ?? asker
      let reply: Reply | Promise<Reply>
      if (isUpdate(bytes)) reply = this.#replyToUpdate(query, signed, reading)
      else reply = signed?.fault ? { rcode: signed.fault } : this.#replyTo(query, asker, reading)
      if (reply instanceof Promise) reply.then(last => this.#send(query, asker, last)).catch(onBug)
      else this.#send(query, asker, reply)
    } catch (error) {
      onBug(error)
    }
  }

  /** null while the state cannot be used. */
  #authenticate(query: Query, asker: Asker, { view }: Reading): Authenticated | null {
    const service = this.#service
    return view && service && authenticate(query, asker, { service, zones: view.reads.zones() })
  }

  async #replyToUpdate(
    head: Query,
    signed: Authenticated | null,
    { view, cutOffMs }: Reading,
  ): Promise<Reply> {
    if (signed === null || this.#updates === null) return { rcode: 'SERVFAIL' }
    const reads = cutOffMs === null ? (view?.reads ?? null) : null
    return { rcode: await this.#updates.answer(head, signed, reads) }
  }

  #replyTo(query: Query, asker: Asker, { view, cutOffMs }: Reading): Reply | Promise<Reply> {
    if (query.fault !== null) return { rcode: query.fault }
    const isStale = cutOffMs !== null
    if (view === null || (isStale && cutOffMs >= this.#options.staleForMs))
      return { rcode: 'SERVFAIL' }
    const { reads } = view
    const zone = reads.zones().longestFor(query.name)
    if (zone === null) return { rcode: 'REFUSED' }
    if (isStale && NEVER_STALE.includes(query.type)) return { rcode: 'SERVFAIL' }
    if (query.type === 'AXFR' || query.type === 'IXFR')
      return this.#transfers?.answer(query, asker, zone) ?? { rcode: 'SERVFAIL' }
    return resolve(query, { reads, zone, isStale })
  }

  #send(query: Query, asker: Asker, reply: Reply): void {
    const bytesMax = asker.stream === null ? udpBytesMax(query) : MESSAGE_BYTES_MAX
    const message = encodeReply(query, reply, bytesMax - (asker.signatureBytes ?? 0))
    this.#cache.put(query, reply, message)
    this.#finish(asker, message, reply.rcode)
  }

  #finish(asker: Asker, message: Buffer, rcode: Rcode): void {
    asker.finish(message)
    this.#answered(rcode)
  }
}
