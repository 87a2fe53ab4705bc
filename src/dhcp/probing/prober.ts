// Probes whether an address is in use, with the same programs as `ipam scan`: fping pings it, and `ip` then reads the
// neighbour table. Concurrent probes are batched into one run of these programs.
import { setTimeout as sleep } from 'node:timers/promises'
import { formatIpv4 } from '../../ledger/index.js'
import type { Log } from '../../lib/index.js'
import { type Neighbour, PING_TIMEOUT_MS, pingEach, readNeighbourTable } from '../../scan/index.js'
import { PingHealth } from './ping-health.js'

export type Echo = {
  /** Whether a device replied to this probe: to the ping or, on the node's own segment, to the ARP request. */
  readonly isAnswered: boolean
  /** Whether a device replied to the ping itself. */
  readonly isPinged: boolean
  /** The address's MAC in the neighbour table. The entry may be stale. */
  readonly mac: string | null
  /** How long ago the kernel last confirmed that entry, or 0 if there is none. */
  readonly macAgeMs: number
  readonly routerMac: string | null
}

export interface Prober {
  readonly canProbe: boolean
  /** Whether the programs run but no ping gets a reply, for example because of a firewall. */
  readonly isDeaf?: boolean
  /** Reports an address that a client has just been given, which can be pinged to test that pings work. */
  noteClient?(address: number): void
  /**
   * Takes about half a second, or longer on a busy machine, and never rejects.
   * @param router the router's address, whose MAC is looked up too so that proxy ARP can be recognized
   * @returns null if the probe could not be made
   */
  probe(address: number, router: number | null): Promise<Echo | null>
  close(): void
}

/** The external programs and the clock, which tests replace. */
export type Machine = {
  readonly pingEach: typeof pingEach
  readonly readNeighbourTable: typeof readNeighbourTable
  readonly now: () => number
  readonly runMsMax: number
}

type RunReplies = {
  readonly answered: ReadonlySet<string>
  readonly table: ReadonlyMap<string, Neighbour>
  /** Whether pings worked in this run, so that a missing reply is meaningful. */
  readonly pingsWork: boolean
  /** fping ran well past its timeout, so the machine may have stalled and replies may have been missed. */
  readonly isLate: boolean
  /** From the start of the run until the table was read. */
  readonly tookMs: number
}
/** `again` means that the run was inconclusive and should be repeated, and null that it failed. */
type RunResult = RunReplies | 'again' | null
type Batch = { readonly ips: Set<string>; readonly replies: Promise<RunResult> }

/** The minimum interval between the starts of two batches. */
const SPACING_MS = 250
const RUN_MS_MAX = 3000
const RETRY_MS = 30_000
/** The time that fping may need in addition to its timeout: to start and exit, and to send each ping. */
const SLACK_MS = { run: 100, ping: 2 }
/** Inconclusive runs are repeated only for this long, so that a permanently slow machine still answers clients. */
const REPEAT_PERIOD_MS = 10_000
/**
 * An inconclusive run after a gap of this length starts a new retry period. The gap is longer than any pause between a
 * client's retransmissions.
 */
const REPEAT_RESET_MS = 120_000
/** Errors that mean that a process could not be started because of a temporary shortage of resources. */
const RESOURCE_ERRORS = ['EAGAIN', 'ENOMEM', 'EMFILE', 'ENFILE']

const THIS_MACHINE: Machine = {
  pingEach,
  readNeighbourTable,
  now: () => performance.now(),
  runMsMax: RUN_MS_MAX,
}

export class PingProber implements Prober {
  /** null until the first run has ended. */
  #works: boolean | null = null
  readonly #health = new PingHealth()
  #nextBatch: Batch | null = null
  #startedMs = -Infinity
  /** The times of the first and the latest run in the current series of inconclusive runs. */
  #inconclusive: { readonly sinceMs: number; readonly lastMs: number } | null = null
  #retry: NodeJS.Timeout | undefined
  #isClosed = false
  /** The functions that abort the runs in progress. */
  readonly #aborts = new Set<() => void>()

  constructor(
    private readonly log: Pick<Log, 'warn'>,
    private readonly machine: Machine = THIS_MACHINE,
  ) {
    void this.#run([])
  }

  /** Probing is assumed to work until the first run has ended, so that the first clients are probed too. */
  get canProbe(): boolean {
    return this.#works !== false && !this.#health.isDeaf
  }

  get isDeaf(): boolean {
    return this.#works !== false && this.#health.isDeaf
  }

  noteClient(address: number): void {
    this.#health.noteClient(formatIpv4(address))
  }

  async probe(address: number, router: number | null): Promise<Echo | null> {
    const [ip, routerIp] = [formatIpv4(address), router === null ? null : formatIpv4(router)]
    let replies = await this.#probeInBatch(ip, routerIp)
    const isLateSilence = replies?.isLate && replies.pingsWork && !hasAnswered(replies, ip)
    // The second run is accepted even if it is late too, or a slow machine would never find an address unused.
    if (isLateSilence) replies = await this.#probeInBatch(ip, routerIp)
    if (replies === null) return null
    const neighbour = replies.table.get(ip)
    const isAnswered = hasAnswered(replies, ip)
    if (!isAnswered && !replies.pingsWork) return null
    return {
      isAnswered,
      isPinged: replies.answered.has(ip),
      mac: neighbour?.mac ?? null,
      macAgeMs: 1000 * (neighbour?.confirmedSeconds ?? 0),
      routerMac: replies.table.get(routerIp ?? '')?.mac ?? null,
    }
  }

  close(): void {
    this.#isClosed = true
    for (const abort of this.#aborts) abort()
    clearTimeout(this.#retry)
  }

  async #probeInBatch(ip: string, routerIp: string | null): Promise<RunReplies | null> {
    let result: RunResult = 'again'
    while (result === 'again') {
      this.#nextBatch ??= this.#scheduleBatch()
      this.#nextBatch.ips.add(ip).add(routerIp ?? ip)
      result = await this.#nextBatch.replies
    }
    return result
  }

  #scheduleBatch(): Batch {
    const ips = new Set<string>()
    const replies = sleep(Math.max(0, this.#startedMs + SPACING_MS - this.machine.now())).then(
      () => {
        this.#nextBatch = null
        this.#startedMs = this.machine.now()
        return this.#run([...ips])
      },
    )
    return { ips, replies }
  }

  async #run(ips: readonly string[]): Promise<RunResult> {
    if (this.#isClosed) return null
    const run = new AbortController()
    const abort = () => run.abort()
    const deadline = setTimeout(abort, this.machine.runMsMax)
    this.#aborts.add(abort)
    try {
      return await this.#pingAndReadTable(
        [...new Set([...ips, ...this.#health.witnesses])],
        run.signal,
      )
    } catch (error) {
      const isShortage = RESOURCE_ERRORS.includes((error as NodeJS.ErrnoException).code ?? '')
      const mayBeTemporary = run.signal.aborted || isShortage || this.#works === true
      if (mayBeTemporary && this.#noteInconclusiveRun()) return 'again'
      // A timeout indicates load, not a missing program, so it does not disable probing.
      if (!run.signal.aborted) this.#fail(error as Error)
      else if (!this.canProbe) this.#retryLater()
      return null
    } finally {
      clearTimeout(deadline)
      this.#aborts.delete(abort)
    }
  }

  async #pingAndReadTable(ips: readonly string[], signal: AbortSignal): Promise<RunResult> {
    const { machine } = this
    const startMs = machine.now()
    const answered = await machine.pingEach(ips, signal)
    const dueMs = startMs + PING_TIMEOUT_MS + SLACK_MS.run + ips.length * SLACK_MS.ping
    const isLate = machine.now() > dueMs
    const table = new Map((await machine.readNeighbourTable(signal)).map(row => [row.ip, row]))
    const tookMs = machine.now() - startMs
    // A late run without any reply is repeated, so that a stall is not mistaken for blocked pings. A node that cannot
    // probe would offer the leases from a backup (hints) without checking them.
    const hasMissedAll = isLate && answered.size === 0
    if (hasMissedAll && this.#noteInconclusiveRun()) return 'again'
    if (!hasMissedAll) this.#inconclusive = null
    this.#works = true
    return { answered, table, pingsWork: this.#updateHealth(answered), isLate, tookMs }
  }

  /**
   * Records an inconclusive run.
   * @returns whether to repeat it
   */
  #noteInconclusiveRun(): boolean {
    if (!this.canProbe) return false
    const nowMs = this.machine.now()
    const earlier = this.#inconclusive
    const isSameSeries = earlier !== null && nowMs < earlier.lastMs + REPEAT_RESET_MS
    const sinceMs = isSameSeries ? earlier.sinceMs : nowMs
    this.#inconclusive = { sinceMs, lastMs: nowMs }
    return nowMs < sinceMs + REPEAT_PERIOD_MS
  }

  #updateHealth(answered: ReadonlySet<string>): boolean {
    const wasDeaf = this.#health.isDeaf
    const pingsWork = this.#health.noteRun(answered, this.machine.now())
    if (this.#health.isDeaf && !wasDeaf)
      this.log.warn(
        { reason: 'no ping is answered, not even that of 127.0.0.1' },
        'DHCP cannot probe addresses: a firewall drops its pings, or fping lacks CAP_NET_RAW',
      )
    if (!pingsWork) this.#retryLater()
    return pingsWork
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

/**
 * Whether the address replied to the ping, or its neighbour entry was confirmed during the run. The entry's age is in
 * whole seconds and the table may have been read late, so the age is compared with the run's actual duration.
 */
function hasAnswered({ answered, table, tookMs }: RunReplies, ip: string): boolean {
  return answered.has(ip) || 1000 * (table.get(ip)?.confirmedSeconds ?? Infinity) <= tookMs
}
