// Corrects cluster time, the replicated clock by which leases expire, so that it follows the voters' clocks.
// Pending expiry times ("ends") shift with it, so leases keep their length. They are queued on the `moving` list and
// shifted in batches; the `recent` list holds those set since the cluster was last down.
// In `ClusterTime`, `waitingMs` is the downtime that `endDowntimeGrace` has yet to deal with, and `standstillMs` the part of
// it from the latest outage. `movingMs` is the shift still due to the `moving` list. `stampMs` is the log entry's
// uncorrected timestamp, and cluster time is that plus `addedMs`; `setMs`, `movedMs` and `setBackMs` are the stamps of
// the last correction, the last shift and the last shift backwards.

import { checkRowsMax } from '../../core/checks.js'
import { forgetKeptLeases, withoutKept } from '../../core/claims/expiry-shift.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid } from '../../core/decision.js'
import type { ClusterIdentity } from '../../core/ports.js'
import { untilBatchIsFull } from '../../core/size-limit.js'
import { OUTAGE_VERSION, PROMISE_VERSION } from '../../declarations/command-versions.js'
import { isoTime, TIME_MS_MAX } from '../../declarations/iso-time.js'
import { COMMAND_ROWS_MAX, SIGHTING_REFRESH_MS } from '../../declarations/limits.js'
import { replaceUser } from '../identity/users.js'
import { type ClusterTime, UNCORRECTED_TIME } from './entities.js'
import { extendForClients, givenSinceStart } from './kept-leases.js'
import { withoutPauses, withShorterOutage } from './pauses.js'
import { shiftExpiry } from './shift-expiry.js'

/** 2020-01-01. A clock showing an earlier time was never set. */
const EARLIEST_PLAUSIBLE_MS = 1_577_836_800_000

export function setClock(context: CommandContext, command: Command<'clock.set'>): Decision {
  const { how: reason, byMs, corrections } = command
  const { cluster } = context.state
  if (cluster === null) return invalid('clock', byMs, 'the cluster is not founded yet')
  const time = cluster.time ?? UNCORRECTED_TIME
  if (corrections !== time.corrections)
    return invalid('corrections', corrections, `there were ${time.corrections}`)
  if (time.movingMs !== 0) return invalid('clock', byMs, 'ends are still moving')
  if (!Number.isSafeInteger(byMs)) return invalid('byMs', byMs, 'must be whole milliseconds')
  const newMs = context.timeMs + (reason === 'clocks' ? byMs : 0)
  if (newMs < 0 || newMs > TIME_MS_MAX)
    return invalid('byMs', byMs, 'must lead to a time from 1970 to 9999')
  if (reason === 'standstill' && byMs < 0 && context.version >= OUTAGE_VERSION)
    return invalid('byMs', byMs, 'must not be negative for a standstill')
  if (reason === 'standstill' && command.isBrief) {
    const extended = extendForClients(context, cluster, time, byMs)
    save(context, extended, { ...extended.time, corrections: corrections + 1 })
    return done()
  }
  const corrected = { ...time, corrections: corrections + 1, setMs: context.stampMs }
  // `standstill`: the whole cluster was down for `byMs`. `clocks`: cluster time is to be shifted by `byMs`.
  if (reason === 'standstill') recordDowntime(context, cluster, corrected, byMs)
  else if (byMs < 0 && time.waitingMs > 0) reduceDowntime(context, cluster, corrected, byMs)
  else followClocks(context, cluster, corrected, byMs)
  return done()
}

/** Records cluster downtime. Leases that ran out during it do not expire yet, as clocks may be wrong after a start. */
function recordDowntime(
  context: CommandContext,
  cluster: ClusterIdentity,
  time: ClusterTime,
  byMs: number,
): void {
  context.rows.ends.clear('recent')
  const waiting = { ...time, waitingMs: time.waitingMs + byMs, standstillMs: byMs }
  const hasOldDowntime = time.waitingMs > 0 && time.keptMs === undefined
  if (context.version < OUTAGE_VERSION || hasOldDowntime) save(context, cluster, waiting)
  else {
    const extended = extendForClients(context, cluster, waiting, byMs)
    context.rows.ends.clear('kept')
    context.rows.ends.addLeases('kept', givenSinceStart(context, byMs))
    save(context, extended, { ...extended.time, keptMs: extended.time.movingMs })
  }
  context.record('clock.stood-still', 'cluster', cluster.clusterId, null, {
    time: isoTime(context.timeMs),
    seconds: Math.round(byMs / 1000),
  })
}

/** The clocks were ahead at startup, so the downtime was overestimated. Expiry times set or extended since are shifted. */
function reduceDowntime(
  context: CommandContext,
  cluster: ClusterIdentity,
  time: ClusterTime,
  byMs: number,
): void {
  const backMs = Math.min(-byMs, time.waitingMs)
  const movingMs = -Math.min(backMs, time.standstillMs)
  const waitingMs = time.waitingMs - backMs
  const standstillMs = time.standstillMs + movingMs
  context.rows.ends.queueClaimsAndReservations('recent')
  if (waitingMs === 0) context.rows.ends.clear('recent')
  let reduced: ClusterTime = { ...time, waitingMs, standstillMs, movingMs }
  if (time.keptMs !== undefined) {
    context.rows.ends.addLeases('moving')
    const keptMs = Math.max(0, time.keptMs + movingMs)
    reduced = { ...shifted(context, reduced, movingMs), keptMs }
    if (keptMs === 0) reduced = withoutKept(context, reduced)
  }
  setTime(context, cluster, withShorterOutage(reduced, backMs), -backMs)
}

/** Shifts all pending expiry times by the clock correction. */
function followClocks(
  context: CommandContext,
  cluster: ClusterIdentity,
  time: ClusterTime,
  byMs: number,
): void {
  const { stampMs } = context
  context.rows.ends.queueClaimsAndReservations('all')
  for (const { id, tokensUntilMs } of context.identities.users())
    if (tokensUntilMs !== null) context.rows.ends.add('moving', { kind: 'user', id })
  const setBackMs = byMs < 0 ? stampMs : time.setBackMs
  const moved = { ...shifted(context, time, byMs), movedMs: stampMs, setBackMs, movingMs: byMs }
  // Clocks that go back were ahead, so the downtime was shorter than it seemed.
  setTime(context, cluster, byMs < 0 ? withoutKept(context, moved) : moved, byMs)
}

function shifted({ version }: CommandContext, time: ClusterTime, byMs: number): ClusterTime {
  return version < PROMISE_VERSION ? time : { ...time, shiftedMs: (time.shiftedMs ?? 0) + byMs }
}

function setTime(
  context: CommandContext,
  cluster: ClusterIdentity,
  time: ClusterTime,
  byMs: number,
): void {
  const { rows, timeMs } = context
  const newMs = timeMs + byMs
  // API tokens and share links keep their dates, unless they were created before `beforeMs` or after `afterMs`, which
  // shows that the clock was wrong then.
  const implausible = { beforeMs: Math.min(EARLIEST_PLAUSIBLE_MS, newMs), afterMs: newMs }
  rows.ends.queueShares(implausible)
  for (const { id, createdMs } of context.identities.apiTokens())
    if (createdMs < implausible.beforeMs || createdMs > implausible.afterMs)
      rows.ends.add('moving', { kind: 'api-token', id })
  shiftAuthTimes(context, byMs)
  rows.capIdempotencyTimes(newMs)
  rows.sightings.capTimes(newMs)
  // Silence is counted anew: times from before and after a large correction cannot be compared.
  if (Math.abs(byMs) > SIGHTING_REFRESH_MS)
    for (const { networkId } of rows.scans.all()) rows.scans.delete(networkId)
  const isMoving = rows.ends.list('moving', 1).length > 0
  const addedMs = time.addedMs + byMs
  save(context, cluster, { ...time, addedMs, movingMs: isMoving ? time.movingMs : 0 })
  const image = (ms: number) => ({ time: isoTime(ms) })
  context.record('clock.set', 'cluster', cluster.clusterId, image(timeMs), image(newMs))
}

/**
 * Shifts the dates of signing keys and account locks, and resets login failures. Access tokens have a fixed expiry, so
 * revocations are only ever extended.
 */
function shiftAuthTimes(context: CommandContext, byMs: number): void {
  const { identities, timeMs, revision } = context
  for (const key of identities.signingKeys()) {
    const retiresMs = key.retiresMs === null ? null : key.retiresMs + byMs
    identities.saveSigningKey({ ...key, createdMs: key.createdMs + byMs, retiresMs })
  }
  if (byMs > 0)
    for (const revocation of [...identities.revocations()])
      identities.saveRevocation({ ...revocation, expiresMs: revocation.expiresMs + byMs })
  for (const { key } of [...identities.allLoginFailures()]) identities.deleteLoginFailures(key)
  for (const user of identities.users()) {
    const { lockedUntilMs } = user
    if (lockedUntilMs === null || lockedUntilMs <= timeMs) continue
    const after = { ...user, lockedUntilMs: lockedUntilMs + byMs, revision }
    replaceUser(context, 'user.updated', user, after)
  }
}

/**
 * Shifts one batch of expiry times. The result has `more` set until all are shifted. Nothing expires in the meantime.
 */
export function shiftExpiryBatch(
  context: CommandContext,
  { rowsMax }: Command<'clock.move'>,
): Decision {
  const refused = checkRowsMax(rowsMax, COMMAND_ROWS_MAX)
  if (refused !== null) return refused
  const { rows, state } = context
  const { cluster } = state
  const time = cluster?.time
  if (cluster === null || time === undefined || time.movingMs === 0)
    return answer({ type: 'slice', rows: 0, more: false })
  const ends = untilBatchIsFull(context, rows.ends.list('moving', rowsMax), end => {
    shiftExpiry(context, end, time.movingMs)
    rows.ends.remove('moving', end)
  })
  const more = rows.ends.list('moving', 1).length > 0
  if (!more) save(context, cluster, { ...time, movingMs: 0 })
  return answer({ type: 'slice', rows: ends.length, more })
}

/**
 * Ends the grace period after downtime: overdue leases now expire or, with `keep`, are extended by the downtime.
 * DHCP leases are extended already; an operator can take that back, also after the grace period. Only that request
 * ends the pauses of expiry early.
 */
export function endDowntimeGrace(
  context: CommandContext,
  { keep, isConfirmed }: Command<'clock.settle'>,
): Decision {
  const { rows, state, stampMs } = context
  const { cluster } = state
  if (cluster?.time === undefined) return done()
  const releasesNow = isConfirmed === true && !keep
  const time = releasesNow ? withoutPauses(cluster.time) : cluster.time
  const backMs = releasesNow ? (time.keptMs ?? 0) : 0
  if (time.waitingMs === 0 && backMs === 0) {
    if (time.pauses !== cluster.time.pauses) save(context, cluster, time)
    return done()
  }
  const choice = keep ? 'keep' : 'count'
  if (time.movingMs !== 0)
    return invalid('standstill', choice, 'leases are still moving with the time; try again')
  // `others` are the expiry times that are not on the `recent` list.
  if (keep) rows.ends.queueClaimsAndReservations('others')
  const areClientsExtended = time.keptMs !== undefined
  if (keep && areClientsExtended) rows.ends.unqueueLeases()
  if (backMs > 0) rows.ends.queueClaimsAndReservations('kept')
  rows.ends.clear('recent')
  const byMs = keep ? time.waitingMs : -backMs
  const movingMs = byMs !== 0 && rows.ends.list('moving', 1).length > 0 ? byMs : 0
  const kept = keep && !areClientsExtended ? shifted(context, time, time.waitingMs) : time
  const settled = { ...kept, waitingMs: 0, standstillMs: 0, movingMs, setMs: stampMs }
  save(context, cluster, keep || isConfirmed ? withoutKept(context, settled) : settled)
  forgetKeptLeases(context)
  context.record('clock.settled', 'cluster', cluster.clusterId, null, {
    seconds: Math.round((time.waitingMs || backMs) / 1000),
    kept: keep,
  })
  return done()
}

function save({ rows, state }: CommandContext, cluster: ClusterIdentity, time: ClusterTime): void {
  const changed = { ...cluster, time }
  rows.saveCluster(changed)
  state.cluster = changed
}
