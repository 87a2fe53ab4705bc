// On the leader: turns the troubles of the cluster that last into alerts, and resolves those that are over.
import type { GatewayView } from '../../gateway/index.js'
import {
  type Alert,
  type AlertSeverity,
  TROUBLE_MESSAGE_LENGTH_MAX,
  TROUBLES_MAX,
  type Trouble,
  troubleKey,
} from '../../ledger/index.js'
import { submitJobCommand } from '../job-commands.js'
import { LeaderWork, type LeaderWorkDependencies } from '../leader-work.js'
import type { Sleep } from '../repeating-task.js'

type RatedTrouble = Trouble & { readonly severity: AlertSeverity }

export type TroubleFindings = {
  readonly troubles: readonly RatedTrouble[]
  /** False if a member has not told its facts, so that a trouble may only be out of sight. */
  readonly isComplete: boolean
}

export type TroubleJobOptions = {
  /** How long a trouble must last. A planned restart is shorter. */
  readonly afterMs: number
}

export type TroubleJobDependencies = LeaderWorkDependencies & {
  readonly gateway: Pick<GatewayView, 'submit'>
  /** null if this node turns out not to lead. */
  readonly examine: () => Promise<TroubleFindings | null>
  /** Those that belong to no network. */
  readonly openAlerts: () => readonly Alert[]
}

const HOUR_MS = 3_600_000
const EVERY_MS_MAX = 10_000
/** So that a trouble is seen several times before it is an alert. */
const ROUNDS_MIN = 4
const ABSENCE_CODES = ['unreachable', 'non-voter-unreachable']
const UPGRADE_CODES = ['mixed-versions', 'non-voter-delays-upgrade']
const warning = 'checking the health of the cluster failed; will retry'

/** By the monotonic clock. */
type Watched = { readonly trouble: RatedTrouble; readonly sinceMs: number; readonly seenMs: number }

export class TroubleJob {
  readonly #work: LeaderWork
  readonly #everyMs: number
  /** By `troubleKey`. A new leader starts to count again, but takes the open alerts over. */
  readonly #watched = new Map<string, Watched>()
  #reportedMs = Number.NEGATIVE_INFINITY

  constructor(
    private readonly options: TroubleJobOptions,
    private readonly dependencies: TroubleJobDependencies,
  ) {
    const everyMs = Math.min(EVERY_MS_MAX, options.afterMs / ROUNDS_MIN)
    this.#everyMs = everyMs
    this.#work = new LeaderWork({ name: 'cluster alerts', everyMs, warning }, dependencies, () =>
      this.#review(),
    )
  }

  close(): void {
    this.#work.close()
  }

  async #review(): Promise<Sleep> {
    const { examine, openAlerts, clock, gateway } = this.dependencies
    const findings = this.#work.isActive ? await examine() : null
    if (!this.#work.isActive) return this.#watched.clear()
    if (findings === null) return 0
    const nowMs = clock.monotonicMs()
    const open = byKey(
      openAlerts().flatMap(({ trouble, severity }) => (trouble ? [{ ...trouble, severity }] : [])),
    )
    this.#watch(findings, open, nowMs)
    const troubles = [...this.#watched]
      .filter(([key, watched]) => open.has(key) || this.#hasLasted(watched))
      .map(([, { trouble }]) => trouble)
      .slice(0, TROUBLES_MAX)
    // A message has figures that change all the time, and each change would be a line of history.
    const mayReword = nowMs - this.#reportedMs >= HOUR_MS
    const isRaised = (trouble: RatedTrouble) => {
      const alert = open.get(troubleKey(trouble))
      return (
        alert?.severity === trouble.severity && (!mayReword || alert.message === trouble.message)
      )
    }
    if (troubles.length === open.size && troubles.every(isRaised)) return 0
    await submitJobCommand(gateway, { type: 'alerts.troubles', troubles })
    this.#reportedMs = nowMs
    return 0
  }

  #watch(findings: TroubleFindings, open: ReadonlyMap<string, RatedTrouble>, nowMs: number): void {
    const watched = this.#watched
    for (const [key, trouble] of open)
      if (!watched.has(key)) watched.set(key, { trouble, sinceMs: nowMs, seenMs: nowMs })
    const found = byKey(findings.troubles)
    for (const [key, trouble] of found)
      watched.set(key, { trouble, sinceMs: watched.get(key)?.sinceMs ?? nowMs, seenMs: nowMs })
    for (const [key, { trouble, seenMs }] of watched) {
      // A node that restarts must not end the alert about its disk, only to have it mailed again.
      const mayBeHidden =
        open.has(key) && !findings.isComplete && !ABSENCE_CODES.includes(trouble.code)
      // One round without it is not the end: a node that keeps crashing answers now and then.
      const patienceMs = mayBeHidden ? this.options.afterMs : this.#everyMs * 1.5
      if (nowMs - seenMs >= patienceMs) watched.delete(key)
    }
  }

  #hasLasted({ trouble, sinceMs, seenMs }: Watched): boolean {
    // An upgrade, node by node, takes its time.
    const leastMs = UPGRADE_CODES.includes(trouble.code) ? HOUR_MS : 0
    return seenMs - sinceMs >= Math.max(leastMs, this.options.afterMs)
  }
}

/** Troubles with the same code and node share an alert. */
function byKey(troubles: readonly RatedTrouble[]): Map<string, RatedTrouble> {
  const joined = new Map<string, RatedTrouble>()
  for (const trouble of troubles) {
    const earlier = joined.get(troubleKey(trouble))
    const message = earlier ? `${earlier.message} ${trouble.message}` : trouble.message
    joined.set(troubleKey(trouble), {
      ...trouble,
      message: message.slice(0, TROUBLE_MESSAGE_LENGTH_MAX),
    })
  }
  return joined
}
