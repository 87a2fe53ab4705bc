// The service's options, with their defaults.
import { ACCESS_TTL_SECONDS } from '../auth/index.js'

/** Failed logins are counted cluster-wide. */
export type LoginLimits = {
  /** Failures for one name from one address within `windowMs`; then 429. */
  readonly failuresMax: number
  readonly windowMs: number
  /** Consecutive failures, from any address, after which the account is locked. */
  readonly lockAfter: number
  readonly lockMs: number
}

export type ServiceOptions = {
  readonly login: LoginLimits
  /** Lifetime of an access token. */
  readonly accessTtlSeconds: number
  /**
   * For this long after startup, even a local (`level=none`) read with a token waits to hear from the leader, since the
   * token may have been revoked while this node was down.
   */
  readonly startupLeaderWaitMs: number
  /** The size of the memory budget for all clients together. */
  readonly memoryBudgetBytes: number
  /** How long a request waits for room in the memory budget before it is refused. */
  readonly memoryWaitMs: number
  /** Maximum open change streams. */
  readonly watchersMax: number
  readonly watchHeartbeatMs: number
  /** A watcher that reads nothing for this long is dropped. */
  readonly watchStallMs: number
}

export const defaultServiceOptions: ServiceOptions = {
  login: { failuresMax: 5, windowMs: 60_000, lockAfter: 10, lockMs: 15 * 60_000 },
  accessTtlSeconds: ACCESS_TTL_SECONDS,
  startupLeaderWaitMs: 5_000,
  memoryBudgetBytes: 256 << 20,
  memoryWaitMs: 10_000,
  watchersMax: 1000,
  watchHeartbeatMs: 15_000,
  watchStallMs: 30_000,
}
