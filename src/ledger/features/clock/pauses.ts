// Pauses expiry after an outage, so that clients have time to renew. Each outage has its own pause, which ends once the
// cluster has run for its grace period. Repeated outages therefore cannot postpone an expiry for ever.

import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, done, invalid } from '../../core/decision.js'
import { type ClusterTime, type ExpiryPause, graceAfter, UNCORRECTED_TIME } from './entities.js'

/** The cluster's row is written with every batch, so further outages join the latest pause. */
const PAUSES_MAX = 8

export function pauseExpiry(
  { rows, state, stampMs }: CommandContext,
  { sinceMs, untilMs: resumedMs }: Command<'clock.pause'>,
): Decision {
  const { cluster } = state
  if (cluster === null) return invalid('clock', sinceMs, 'the cluster is not founded yet')
  const isPast = Number.isSafeInteger(sinceMs) && sinceMs >= 0 && sinceMs < resumedMs
  if (!isPast || !Number.isSafeInteger(resumedMs) || resumedMs > stampMs)
    return invalid('sinceMs', sinceMs, 'must begin a period in the past')
  const time = cluster.time ?? UNCORRECTED_TIME
  const earlier = time.pauses ?? []
  // A leader repeats the command if it does not learn the outcome.
  if (earlier.some(pause => pause.resumedMs >= resumedMs)) return done()
  const outageMs = resumedMs - sinceMs
  const open = earlier
    .filter(({ untilMs }) => untilMs > sinceMs)
    .map(pause => ({ ...pause, untilMs: pause.untilMs + outageMs }))
  const own = { sinceMs, resumedMs, untilMs: resumedMs + graceAfter(outageMs) }
  const joined = open[PAUSES_MAX - 1]
  const pauses = [...open.slice(0, PAUSES_MAX - 1), joined ? join(joined, own) : own]
  state.cluster = { ...cluster, time: { ...time, pauses } }
  rows.saveCluster(state.cluster)
  return done()
}

function join(earlier: ExpiryPause, later: ExpiryPause): ExpiryPause {
  const untilMs = Math.max(earlier.untilMs, later.untilMs)
  return { sinceMs: earlier.sinceMs, resumedMs: later.resumedMs, untilMs }
}

/** The clocks were ahead by `errorMs` at the start, so the outage was shorter and earns a shorter pause. */
export function withShorterOutage(time: ClusterTime, errorMs: number): ClusterTime {
  if (time.pauses === undefined) return time
  const pauses = time.pauses.map(pause => {
    const { sinceMs, resumedMs, untilMs } = pause
    const outageMs = resumedMs - sinceMs - errorMs
    if (outageMs < 0) return pause
    const lostMs = graceAfter(resumedMs - sinceMs) - graceAfter(outageMs)
    return { sinceMs: sinceMs + errorMs, resumedMs, untilMs: untilMs - lostMs }
  })
  return { ...time, pauses }
}

export function withoutPauses({ pauses: _, ...time }: ClusterTime): ClusterTime {
  return time
}
