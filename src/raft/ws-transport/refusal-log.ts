// Rate-limits the logging of refused peer connections, since a refused peer may redial every second for days.
import type { Clock, Log } from '../ports.js'
import type { LinkLimits } from './limits.js'
import type { PeerRefusal } from './peer-policy.js'

/** Maximum distinct refusals tracked. On overflow all are forgotten, so a flood shows up in the log. */
const KINDS_MAX = 256
/** Longer than a node waits before it dials again. */
const LATELY_MS = 15_000

export type RefusalReport = {
  readonly refusal: PeerRefusal
  readonly by: 'us' | 'them'
  readonly direction: 'dialed' | 'accepted'
  /** For example `node 3` once the peer has authenticated, otherwise its network address. */
  readonly peer: string
}

export class RefusalLog {
  readonly #limits: LinkLimits
  readonly #clock: Clock
  readonly #log: Log
  readonly #lastLoggedMsByKind = new Map<string, number>()
  #secretRefusedMs = Number.NEGATIVE_INFINITY

  constructor(limits: LinkLimits, { clock, log }: { clock: Clock; log: Log }) {
    this.#limits = limits
    this.#clock = clock
    this.#log = log
  }

  get isSecretRefused(): boolean {
    return this.#clock.monotonicMs() - this.#secretRefusedMs <= LATELY_MS
  }

  report({ refusal, by, direction, peer }: RefusalReport): void {
    if (refusal.code === 'wrong-secret' && direction === 'dialed')
      this.#secretRefusedMs = this.#clock.monotonicMs()
    if (!this.#isDue(`${by} ${direction} ${peer} ${refusal.code}`)) return
    const fields = { peer, direction, code: refusal.code, reason: refusal.message }
    this.#log.warn(fields, by === 'us' ? 'peer refused' : 'peer refuses us')
  }

  /** Logs a connection that failed in TLS, before our own handshake. */
  tlsFailed(reason: string): void {
    if (this.#isDue(`tls ${reason}`)) this.#log.warn({ reason }, 'peer failed the TLS handshake')
  }

  /** Called once a link is up, so that the peer's next refusal is logged immediately. */
  forget(peer: string): void {
    for (const kind of this.#lastLoggedMsByKind.keys())
      if (kind.includes(` ${peer} `)) this.#lastLoggedMsByKind.delete(kind)
  }

  #isDue(kind: string): boolean {
    const nowMs = this.#clock.monotonicMs()
    const lastMs = this.#lastLoggedMsByKind.get(kind)
    if (lastMs !== undefined && nowMs - lastMs < this.#limits.refusalLogMs) return false
    if (this.#lastLoggedMsByKind.size >= KINDS_MAX) this.#lastLoggedMsByKind.clear()
    this.#lastLoggedMsByKind.set(kind, nowMs)
    return true
  }
}
