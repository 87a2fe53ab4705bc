// Maintains cluster time on the leader. It records whole-cluster downtime, steps the time to the voters' clocks when
// they stay far from it, and shifts all pending expiry times to match.
import type { GatewayView } from '../gateway/index.js'
import { type ClusterTime, type Command, DOWNTIME_GRACE_MS, graceEndMs } from '../ledger/index.js'
import { deferred, roughDuration } from '../lib/index.js'
import { attempt, submitStep } from './step.js'

export type ClockJobOptions = {
  /** Smaller differences are corrected without this job. */
  readonly stepMs: number
  /** Polling interval, ms. */
  readonly everyMs: number
  /** How long the clock difference must be stable before the time is stepped. */
  readonly steadyMs: number
}

export const clockJobDefaults = { everyMs: 1_000, steadyMs: 60_000 } as const

/** The difference counts as stable while it varies by no more than this. */
const TOLERANCE_MS = 30_000
const HISTORY_REST_MS = 7 * 86_400_000
/** Expiry times shifted per command, to keep each apply short. */
const SLICE_ROWS_MAX = 250

/** What the leader knows about time (src/raft/ledger-clock.ts). */
type ClockReading = {
  readonly differenceMs: number | null
  readonly standstillMs: number
  readonly isStart: boolean
}

export type ClockJobDependencies = {
  readonly gateway: Pick<GatewayView, 'submit'>
  /** The term in which this node leads; null while it does not. */
  readonly leadingTerm: () => number | null
  /** The listener fires when this node becomes leader, and possibly at other times. Returns an unsubscribe function. */
  readonly onStatus: (listener: () => void) => () => void
  readonly reading: () => ClockReading | null
  /** null before the cluster's first command. */
  readonly time: () => ClusterTime | null
  /** The cluster's time, ms since 1970. */
  readonly timeMs: () => number
  readonly effectsOff: () => boolean
  /** How many leases, holds and reservations have ended by then. */
  readonly endedCount: (timeMs: number) => number
  readonly clock: {
    monotonicMs(): number
    after(delayMs: number, callback: () => void): () => void
  }
  readonly log: { warn(fields: object, message: string): void }
}

/** State kept for one term of leadership. */
type Lead = {
  readonly term: number
  readonly sinceMs: number
  hasToldStandstill: boolean
  hasJudged: boolean
  hasToldGate: boolean
  seen: { readonly differenceMs: number; readonly sinceMs: number } | null
  /** How many expiry times were shifted since the last `clock.set`, and by how much. */
  moved: { count: number; readonly byMs: number } | null
}

export class ClockJob {
  readonly #options: ClockJobOptions
  readonly #dependencies: ClockJobDependencies
  readonly #unsubscribe: () => void
  readonly #begun = deferred<void>()
  #lead: Lead | null = null
  #cancel: () => void = () => {}
  #busy = false
  #closed = false

  constructor(options: ClockJobOptions, dependencies: ClockJobDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#unsubscribe = dependencies.onStatus(() => {
      if (dependencies.leadingTerm() !== null) void this.#run()
    })
    void this.#run()
  }

  close(): void {
    this.#closed = true
    this.#cancel()
    this.#unsubscribe()
  }

  /** Resolves once this node has checked the time as leader, so that later writes get a correct timestamp. */
  get begun(): Promise<void> {
    return this.#begun.promise
  }

  /** Whether expiry is suspended because expiry times are being shifted or downtime has not been recorded yet. */
  get holdsEnds(): boolean {
    const { reading, time, clock } = this.#dependencies
    if ((time()?.movingMs ?? 0) !== 0) return true
    const lead = this.#leadNow()
    if (lead === null || lead.hasToldStandstill || (reading()?.standstillMs ?? 0) === 0)
      return false
    // If a member is too old for `clock.set`, the leader enforces the waiting period locally.
    return clock.monotonicMs() - lead.sinceMs < DOWNTIME_GRACE_MS
  }

  async #run(): Promise<void> {
    if (this.#busy) return
    this.#busy = true
    this.#cancel()
    const { clock, log } = this.#dependencies
    await attempt(() => this.#poll(), log, 'checking the cluster time failed; will retry')
    this.#busy = false
    // Resolve even after a failure: a wrong date is no reason to refuse all requests.
    if (this.#lead !== null) this.#begun.resolve()
    if (!this.#closed) this.#cancel = clock.after(this.#options.everyMs, () => void this.#run())
  }

  #leadNow(): Lead | null {
    const { leadingTerm, clock } = this.#dependencies
    const term = leadingTerm()
    if (term === null) this.#lead = null
    else if (term !== this.#lead?.term) {
      const found = { hasToldStandstill: false, hasJudged: false, hasToldGate: false }
      this.#lead = { term, sinceMs: clock.monotonicMs(), ...found, seen: null, moved: null }
    }
    return this.#lead
  }

  async #poll(): Promise<void> {
    const { reading, time } = this.#dependencies
    const lead = this.#leadNow()
    const [read, known] = [reading(), time()]
    if (lead === null || read === null || known === null) return
    if (known.movingMs !== 0) await this.#move(lead)
    else if (read.standstillMs > 0 && !lead.hasToldStandstill)
      await this.#recordDowntime(lead, known, read.standstillMs)
    else await this.#compare(lead, known, read)
  }

  async #recordDowntime(lead: Lead, { corrections }: ClusterTime, byMs: number): Promise<void> {
    await this.#set(lead, { type: 'clock.set', how: 'standstill', byMs, corrections })
    lead.hasToldStandstill = true
    const { endedCount, timeMs, effectsOff, log } = this.#dependencies
    const ended = endedCount(timeMs())
    const off = `all nodes were off for ${roughDuration(byMs)}`
    const at = new Date(timeMs() + DOWNTIME_GRACE_MS).toISOString().replace(/\.\d+/, '')
    const when = effectsOff() ? 'when effects are switched on' : `at ${at}`
    log.warn(
      { standstillMs: Math.round(byMs), ended },
      ended === 0
        ? `${off}; no lease or reservation ended meanwhile`
        : `${off}. ${endsOf(ended)} expired meanwhile and will be released ${when} (to release now: ipam clock count; to keep: ipam clock keep)`,
    )
  }

  async #compare(lead: Lead, known: ClusterTime, read: ClockReading): Promise<void> {
    const { differenceMs } = read
    if (differenceMs === null || Math.abs(differenceMs) <= this.#options.stepMs) {
      lead.hasJudged ||= differenceMs !== null
      lead.seen = null
      await this.#settle(known)
      return
    }
    if ((read.isStart && !lead.hasJudged) || this.#isSteady(lead, differenceMs))
      await this.#follow(lead, known, differenceMs)
  }

  /** Logs each difference once. */
  #isSteady(lead: Lead, differenceMs: number): boolean {
    const { clock, timeMs, log } = this.#dependencies
    const nowMs = clock.monotonicMs()
    if (lead.seen === null || Math.abs(differenceMs - lead.seen.differenceMs) > TOLERANCE_MS) {
      lead.seen = { differenceMs, sinceMs: nowMs }
      const clockTime = new Date(timeMs() + differenceMs).toISOString().replace(/\.\d+/, '')
      log.warn(
        { differenceMs: Math.round(differenceMs) },
        `the clocks say ${clockTime}, ${roughDuration(differenceMs)} ${differenceMs > 0 ? 'ahead of' : 'behind'} this cluster; cluster time will follow them if that lasts ${roughDuration(this.#options.steadyMs)}, and leases keep the time they have left`,
      )
    }
    return nowMs - lead.seen.sinceMs >= this.#options.steadyMs
  }

  async #follow(lead: Lead, { corrections }: ClusterTime, differenceMs: number): Promise<void> {
    const byMs = Math.round(differenceMs)
    await this.#set(lead, { type: 'clock.set', how: 'clocks', byMs, corrections })
    lead.hasJudged = true
    lead.seen = null
    lead.moved = { count: 0, byMs }
    await this.#move(lead)
  }

  /** Runs until all expiry times are shifted. Nothing expires in the meantime. */
  async #move(lead: Lead): Promise<void> {
    const { gateway, leadingTerm, log } = this.#dependencies
    let more = true
    while (more && leadingTerm() === lead.term && !this.#closed) {
      const command = { type: 'clock.move', rowsMax: SLICE_ROWS_MAX } as const
      const { result } = await submitStep(gateway, command)
      const slice = result.type === 'slice' ? result : null
      more = slice?.more ?? false
      if (lead.moved !== null) lead.moved.count += slice?.rows ?? 0
    }
    if (more || lead.moved === null) return
    const { count, byMs } = lead.moved
    lead.moved = null
    log.warn(
      { byMs, moved: count },
      `time was set ${byMs > 0 ? 'forward' : 'back'} by ${roughDuration(byMs)} to follow the clocks, and ${endsOf(count)} moved with it. If the clocks are wrong, correct them and everything moves back`,
    )
  }

  /** Lets whatever fell due during downtime expire, once the clocks have been right for long enough. */
  async #settle(time: ClusterTime): Promise<void> {
    const { gateway, effectsOff, timeMs } = this.#dependencies
    const dueMs = graceEndMs(time)
    if (dueMs !== null && dueMs <= timeMs() && !effectsOff())
      await submitStep(gateway, { type: 'clock.settle', keep: false })
  }

  async #set(lead: Lead, command: Command<'clock.set'>): Promise<void> {
    try {
      await submitStep(this.#dependencies.gateway, command satisfies Command)
    } catch (error) {
      const isGate = error instanceof Error && 'code' in error && error.code === 'version-gate'
      if (isGate && !lead.hasToldGate) {
        lead.hasToldGate = true
        const { byMs, how } = command
        const what =
          how === 'standstill'
            ? `all nodes were off for ${roughDuration(byMs)}, and what expired meanwhile will not be released`
            : `time stays ${roughDuration(byMs)} ${byMs > 0 ? 'behind' : 'ahead of'} the clocks`
        const message = `${what} until every member runs this version: ipam cluster status shows which does not`
        this.#dependencies.log.warn({ byMs }, message)
      }
      throw error
    }
  }
}

function endsOf(count: number): string {
  return count === 1 ? '1 lease or reservation' : `${count} leases and reservations`
}

/** For a week after expiry times were shifted, history is pruned by row count only, in case the clocks were wrong. */
export function mayForgetByAge(time: ClusterTime | null, timeMs: number): boolean {
  if (time === null || time.movedMs === null) return true
  return timeMs - time.addedMs - time.movedMs >= HISTORY_REST_MS
}
