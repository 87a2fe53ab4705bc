// Asks the wire whether an address is in use, with the programs of `ipam scan`. One run serves all who ask meanwhile.
import { setTimeout as sleep } from 'node:timers/promises'
import { formatIpv4 } from '../ledger/index.js'
import type { Log } from '../lib/index.js'
import { type Neighbour, pingEach, readNeighbourTable } from '../scan/index.js'
import { Hearing } from './hearing.js'

export type Echo = {
  /** It answered this probe: the ping, or on the node's own wire the ARP request. */
  readonly isAnswered: boolean
  /** It answered the ping. */
  readonly isPinged: boolean
  /** From the neighbour table, where it may be old. */
  readonly mac: string | null
  /** How long ago that MAC last answered; 0 without one. */
  readonly macAgeMs: number
  readonly routerMac: string | null
}

export interface Prober {
  readonly canProbe: boolean
  /** It cannot probe only because its pings get no answers. */
  readonly isDeaf?: boolean
  /** A client has this address, and may answer a test ping. */
  noteClient?(address: number): void
  /**
   * Takes about half a second, and never rejects.
   * @param router its MAC is wanted too
   * @returns null if the probe could not be made
   */
  probe(address: number, router: number | null): Promise<Echo | null>
  close(): void
}

type Heard = {
  readonly answered: ReadonlySet<string>
  readonly table: ReadonlyMap<string, Neighbour>
  readonly countsSilence: boolean
}
type Batch = { readonly ips: Set<string>; readonly heard: Promise<Heard | null> }

/** From the start of one run to that of the next. */
const SPACING_MS = 250
const RUN_MS_MAX = 3000
const RETRY_MS = 30_000

export class PingProber implements Prober {
  /** null until the first run has ended. */
  #works: boolean | null = null
  readonly #hearing = new Hearing()
  #gathering: Batch | null = null
  #startedMs = -Infinity
  #retry: NodeJS.Timeout | undefined
  #isClosed = false
  /** Of the runs under way. */
  readonly #aborts = new Set<() => void>()

  constructor(private readonly log: Pick<Log, 'warn'>) {
    void this.#run([])
  }

  /** Until the first run has ended it is assumed, so that the first clients are probed too. */
  get canProbe(): boolean {
    return this.#works !== false && !this.#hearing.isDeaf
  }

  get isDeaf(): boolean {
    return this.#works !== false && this.#hearing.isDeaf
  }

  noteClient(address: number): void {
    this.#hearing.noteClient(formatIpv4(address))
  }

  async probe(address: number, router: number | null): Promise<Echo | null> {
    const [ip, routerIp] = [formatIpv4(address), router === null ? null : formatIpv4(router)]
    this.#gathering ??= this.#gather()
    this.#gathering.ips.add(ip).add(routerIp ?? ip)
    const heard = await this.#gathering.heard
    if (heard === null) return null
    const neighbour = heard.table.get(ip)
    const isPinged = heard.answered.has(ip)
    // The table counts whole seconds.
    const isAnswered = isPinged || neighbour?.confirmedSeconds === 0
    if (!isAnswered && !heard.countsSilence) return null
    return {
      isAnswered,
      isPinged,
      mac: neighbour?.mac ?? null,
      macAgeMs: 1000 * (neighbour?.confirmedSeconds ?? 0),
      routerMac: heard.table.get(routerIp ?? '')?.mac ?? null,
    }
  }

  close(): void {
    this.#isClosed = true
    for (const abort of this.#aborts) abort()
    clearTimeout(this.#retry)
  }

  #gather(): Batch {
    const ips = new Set<string>()
    const heard = sleep(Math.max(0, this.#startedMs + SPACING_MS - performance.now())).then(() => {
      this.#gathering = null
      this.#startedMs = performance.now()
      return this.#run([...ips])
    })
    return { ips, heard }
  }

  async #run(ips: readonly string[]): Promise<Heard | null> {
    if (this.#isClosed) return null
    const run = new AbortController()
    const abort = () => run.abort()
    const deadline = setTimeout(abort, RUN_MS_MAX)
    this.#aborts.add(abort)
    try {
      const answered = await pingEach(
        [...new Set([...ips, ...this.#hearing.witnesses])],
        run.signal,
      )
      const table = new Map((await readNeighbourTable(run.signal)).map(row => [row.ip, row]))
      this.#works = true
      return { answered, table, countsSilence: this.#hear(answered) }
    } catch (error) {
      // A run that took too long tells of load, not of a missing program.
      if (!run.signal.aborted) this.#fail(error as Error)
      else if (!this.canProbe) this.#retryLater()
      return null
    } finally {
      clearTimeout(deadline)
      this.#aborts.delete(abort)
    }
  }

  #hear(answered: ReadonlySet<string>): boolean {
    const wasDeaf = this.#hearing.isDeaf
    const countsSilence = this.#hearing.noteRun(answered, performance.now())
    if (this.#hearing.isDeaf && !wasDeaf)
      this.log.warn(
        { reason: 'no ping is answered, not even that of 127.0.0.1' },
        'DHCP cannot probe addresses: a firewall drops its pings, or fping lacks CAP_NET_RAW',
      )
    if (!countsSilence) this.#retryLater()
    return countsSilence
  }

  #fail({ message }: Error): void {
    if (this.#works !== false)
      this.log.warn(
        { reason: message },
        'DHCP cannot probe addresses: it needs fping, iproute2 and, under systemd, the drop-in low-ports.conf of this version',
      )
    this.#works = false
    this.#retryLater()
  }

  #retryLater(): void {
    clearTimeout(this.#retry)
    if (!this.#isClosed) this.#retry = setTimeout(() => this.#run([]), RETRY_MS).unref()
  }
}
