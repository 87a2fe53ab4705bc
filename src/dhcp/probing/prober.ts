// Asks the wire whether an address is in use, with the programs of `ipam scan`. One run serves all who ask meanwhile.
import { setTimeout as sleep } from 'node:timers/promises'
import { formatIpv4 } from '../../ledger/index.js'
import type { Log } from '../../lib/index.js'
import { type Neighbour, PING_TIMEOUT_MS, pingEach, readNeighbourTable } from '../../scan/index.js'
import { Hearing } from './ping-health.js'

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
   * Takes about half a second, longer on a busy machine, and never rejects.
   * @param router its MAC is wanted too
   * @returns null if the probe could not be made
   */
  probe(address: number, router: number | null): Promise<Echo | null>
  close(): void
}

/** The programs and the time, which a test replaces. */
export type Machine = {
  readonly pingEach: typeof pingEach
  readonly readNeighbourTable: typeof readNeighbourTable
  readonly now: () => number
  readonly runMsMax: number
}

type Heard = {
  readonly answered: ReadonlySet<string>
  readonly table: ReadonlyMap<string, Neighbour>
  readonly countsSilence: boolean
  /** fping took longer than it waits, so its wait may have passed while the machine stood still. */
  readonly isLate: boolean
  /** From the start of the run until the table was read. */
  readonly tookMs: number
}
/** `again`: the run came to nothing, but the next may succeed. */
type RunResult = Heard | 'again' | null
type Batch = { readonly ips: Set<string>; readonly heard: Promise<RunResult> }

/** From the start of one run to that of the next. */
const SPACING_MS = 250
const RUN_MS_MAX = 3000
const RETRY_MS = 30_000
/** What fping may take beyond its wait: to start and end, and to send each ping. */
const SLACK_MS = { run: 100, ping: 2 }
/** Runs that come to nothing are repeated for this long. A machine that is always that slow must still answer. */
const PATIENCE_MS = 10_000
/** Outlasts the longest pause between a client's tries. After it, a run that comes to nothing is a new trouble. */
const TROUBLE_GAP_MS = 120_000
/** The system could not start a program just now. */
const SHORTAGES = ['EAGAIN', 'ENOMEM', 'EMFILE', 'ENFILE']

const THIS_MACHINE: Machine = {
  pingEach,
  readNeighbourTable,
  now: () => performance.now(),
  runMsMax: RUN_MS_MAX,
}

export class PingProber implements Prober {
  /** null until the first run has ended. */
  #works: boolean | null = null
  readonly #hearing = new Hearing()
  #gathering: Batch | null = null
  #startedMs = -Infinity
  /** When the runs in a row that came to nothing began and last did so. */
  #trouble: { readonly sinceMs: number; readonly lastMs: number } | null = null
  #retry: NodeJS.Timeout | undefined
  #isClosed = false
  /** Of the runs under way. */
  readonly #aborts = new Set<() => void>()

  constructor(
    private readonly log: Pick<Log, 'warn'>,
    private readonly machine: Machine = THIS_MACHINE,
  ) {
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
    let heard = await this.#ask(ip, routerIp)
    const isLateSilence = heard?.isLate && heard.countsSilence && !hasAnswered(heard, ip)
    // The second run counts even if it is late too, or a slow machine would never find an address free.
    if (isLateSilence) heard = await this.#ask(ip, routerIp)
    if (heard === null) return null
    const neighbour = heard.table.get(ip)
    const isAnswered = hasAnswered(heard, ip)
    if (!isAnswered && !heard.countsSilence) return null
    return {
      isAnswered,
      isPinged: heard.answered.has(ip),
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

  async #ask(ip: string, routerIp: string | null): Promise<Heard | null> {
    let result: RunResult = 'again'
    while (result === 'again') {
      this.#gathering ??= this.#gather()
      this.#gathering.ips.add(ip).add(routerIp ?? ip)
      result = await this.#gathering.heard
    }
    return result
  }

  #gather(): Batch {
    const ips = new Set<string>()
    const heard = sleep(Math.max(0, this.#startedMs + SPACING_MS - this.machine.now())).then(() => {
      this.#gathering = null
      this.#startedMs = this.machine.now()
      return this.#run([...ips])
    })
    return { ips, heard }
  }

  async #run(ips: readonly string[]): Promise<RunResult> {
    if (this.#isClosed) return null
    const run = new AbortController()
    const abort = () => run.abort()
    const deadline = setTimeout(abort, this.machine.runMsMax)
    this.#aborts.add(abort)
    try {
      return await this.#listen([...new Set([...ips, ...this.#hearing.witnesses])], run.signal)
    } catch (error) {
      const isShortage = SHORTAGES.includes((error as NodeJS.ErrnoException).code ?? '')
      const mayPass = run.signal.aborted || isShortage || this.#works === true
      if (mayPass && this.#staysPatient()) return 'again'
      // A run that took too long tells of load, not of a missing program.
      if (!run.signal.aborted) this.#fail(error as Error)
      else if (!this.canProbe) this.#retryLater()
      return null
    } finally {
      clearTimeout(deadline)
      this.#aborts.delete(abort)
    }
  }

  async #listen(ips: readonly string[], signal: AbortSignal): Promise<RunResult> {
    const { machine } = this
    const startMs = machine.now()
    const answered = await machine.pingEach(ips, signal)
    const dueMs = startMs + PING_TIMEOUT_MS + SLACK_MS.run + ips.length * SLACK_MS.ping
    const isLate = machine.now() > dueMs
    const table = new Map((await machine.readNeighbourTable(signal)).map(row => [row.ip, row]))
    const tookMs = machine.now() - startMs
    // It must not pass for deafness, since a deaf node gives hints unprobed.
    const hasMissedAll = isLate && answered.size === 0
    if (hasMissedAll && this.#staysPatient()) return 'again'
    if (!hasMissedAll) this.#trouble = null
    this.#works = true
    return { answered, table, countsSilence: this.#hear(answered), isLate, tookMs }
  }

  /** Notes a run that came to nothing. @returns whether to repeat it */
  #staysPatient(): boolean {
    if (!this.canProbe) return false
    const nowMs = this.machine.now()
    const earlier = this.#trouble
    const goesOn = earlier !== null && nowMs < earlier.lastMs + TROUBLE_GAP_MS
    const sinceMs = goesOn ? earlier.sinceMs : nowMs
    this.#trouble = { sinceMs, lastMs: nowMs }
    return nowMs < sinceMs + PATIENCE_MS
  }

  #hear(answered: ReadonlySet<string>): boolean {
    const wasDeaf = this.#hearing.isDeaf
    const countsSilence = this.#hearing.noteRun(answered, this.machine.now())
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

/** The table counts whole seconds, and may have been read late. */
function hasAnswered({ answered, table, tookMs }: Heard, ip: string): boolean {
  return answered.has(ip) || 1000 * (table.get(ip)?.confirmedSeconds ?? Infinity) <= tookMs
}
