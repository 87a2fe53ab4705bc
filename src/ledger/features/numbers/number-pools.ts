// Creates, updates and deletes pools of route targets, route distinguishers, VLAN ids, VNIs and AS numbers.

import { because, CLAIMS_RELEASED_PER_DELETE_MAX, isFailure } from '../../../lib/index.js'
import { changeDetails } from '../../core/catalogue/detail-checks.js'
import { checkName, checkRevision } from '../../core/checks.js'
import { deferToSweep } from '../../core/claims/deletions.js'
import { checkMayEnd } from '../../core/claims/ending.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { NumberPool, type PendingPoolDeletion } from '../../core/entities.js'
import { changesNothing } from '../../core/no-change.js'
import { WHOLE_LISTS_VERSION } from '../../declarations/command-versions.js'
import { imageOf } from '../../declarations/record.js'
import { explainInvalidAdministrator } from '../../space/numbers/number-format.js'
import { checkVlansUnused, VLAN_ID_MAX } from '../networks/vlan-links.js'
import { endNumberClaim } from './end-number-claim.js'
import { checkNewRange, checkRange } from './pool-range.js'
import { checkNewDomain, warnOfSharedIds } from './vlan-domains.js'

export function createNumberPool(
  context: CommandContext,
  command: Command<'number-pool.create'>,
): Decision {
  const { name } = command
  const refused =
    checkName('name', name) ??
    checkFormat(command) ??
    checkAdministrator(command) ??
    checkRange(command)
  if (refused !== null) return refused
  const existing = context.numbers.poolNamed(name)
  if (existing !== null) {
    return refuse({ code: 'pool-exists', kind: 'number', pool: name, id: existing.id })
  }
  const merged = changeDetails(context, null, command.details, `${command.kind}-pool`)
  if (isFailure(merged)) return merged
  const pool: NumberPool = {
    id: context.rows.nextId('number-pool'),
    name,
    description: command.description,
    kind: command.kind,
    format: command.format,
    administrator: command.administrator,
    rangeStart: command.rangeStart,
    rangeEnd: command.rangeEnd,
    createdMs: context.timeMs,
    updatedMs: context.timeMs,
    revision: context.revision,
    details: merged.details,
  }
  context.rows.numberPools.save(pool)
  context.numbers.addPool(pool)
  warnOfSharedIds(context, pool)
  context.record('number-pool.created', 'number-pool', pool.id, null, imageOf(NumberPool, pool))
  return poolResult(context, pool)
}

export function updateNumberPool(
  context: CommandContext,
  command: Command<'number-pool.update'>,
): Decision {
  const { set } = command
  const found = findNumberPool(context, command.name)
  if (isFailure(found)) return found
  const { administrator = found.administrator } = set
  const { rangeStart = found.rangeStart, rangeEnd = found.rangeEnd } = set
  const range = { rangeStart, rangeEnd }
  const isMoved = administrator !== found.administrator
  const isResized = rangeStart !== found.rangeStart || rangeEnd !== found.rangeEnd
  const refused =
    checkRevision(command.ifRevision, found.revision) ??
    (isMoved ? checkNewDomain(context, found, administrator) : null) ??
    (isResized ? checkNewRange(context, { ...found, administrator }, range) : null)
  if (refused !== null) return refused
  const description = set.description === undefined ? found.description : set.description
  const { timeMs: updatedMs, revision } = context
  const merged = changeDetails(context, found.details, set, `${found.kind}-pool`)
  if (isFailure(merged)) return merged
  const { details } = merged
  const pool: NumberPool = {
    ...found,
    ...range,
    description,
    administrator,
    updatedMs,
    revision,
    details,
  }
  if (changesNothing(context, found, pool)) return poolResult(context, found)
  context.rows.numberPools.save(pool)
  if (isMoved) {
    context.numbers.moveVlanPool(found, administrator)
    warnOfSharedIds(context, pool)
  }
  context.numbers.replacePool(pool)
  const images = [imageOf(NumberPool, found), imageOf(NumberPool, pool)] as const
  context.record('number-pool.updated', 'number-pool', pool.id, ...images)
  return poolResult(context, pool)
}

/** Releases up to `CLAIMS_RELEASED_PER_DELETE_MAX` of the pool's numbers. The rest stay taken until a later `sweep` command. */
export function deleteNumberPool(
  context: CommandContext,
  command: Command<'number-pool.delete'>,
): Decision {
  const pool = findNumberPool(context, command.name)
  if (isFailure(pool)) return pool
  const refused = checkRevision(command.ifRevision, pool.revision)
  if (refused !== null) return refused
  const { numbers, rows, timeMs, revision } = context
  const vlans = command.unlessUsed ? rows.numberClaims(pool.id, VLAN_ID_MAX) : []
  const cause = command.withContents ? 'with-contents' : 'pool-deleted'
  const inUse =
    checkVlansUnused(context, pool, vlans) ?? checkMayEnd(context, { numbersOf: pool }, cause)
  if (inUse !== null) return inUse
  const deletion: PendingPoolDeletion = { kind: 'number-pool', pool, timeMs, revision }
  // The pools of one transaction share the allowance, so that a list of full pools stays within the limit on rows.
  const used = context.version >= WHOLE_LISTS_VERSION ? context.changesMade : 0
  const claims = rows.numberClaims(pool.id, Math.max(0, CLAIMS_RELEASED_PER_DELETE_MAX - used))
  for (const claim of claims) endNumberClaim(context, claim, pool, cause)
  if (numbers.figures(pool, context.version).allocated > 0) deferToSweep(context, deletion)
  context.identities.access.deleteGrantsOn('number-pool', pool.id)
  rows.numberPools.delete(pool.id)
  numbers.removePool(pool.id)
  context.record('number-pool.deleted', 'number-pool', pool.id, imageOf(NumberPool, pool), null)
  return done()
}

export function findNumberPool(context: CommandContext, name: string): NumberPool | Refused {
  const pool = context.numbers.poolNamed(name)
  return pool ?? refuse({ code: 'pool-not-found', kind: 'number', pool: name })
}

function poolResult(context: CommandContext, pool: NumberPool): Decision {
  return answer({
    type: 'number-pool',
    pool,
    figures: context.numbers.figures(pool, context.version),
  })
}

/** The format is the type (0, 1 or 2) of a route target (RT) or route distinguisher (RD), as in RFC 4364. */
function checkFormat({ kind, format }: Command<'number-pool.create'>): Refused | null {
  switch (kind) {
    case 'rt':
    case 'rd':
      if (format === 0 || format === 1 || format === 2) return null
      return invalid('format_type', format, 'must be 0, 1 or 2')
    case 'vlan':
    case 'asn':
    case 'vni':
      return format === null ? null : invalid('format_type', format, 'is for RT and RD pools only')
    default:
      return invalid('kind', kind, 'must be rt, rd, vlan, asn or vni')
  }
}

/**
 * The administrator is the AS number or IPv4 address before the colon of a route target or distinguisher. In a VLAN
 * pool it is the optional name of the VLAN domain. Call after `checkFormat`.
 */
function checkAdministrator(command: Command<'number-pool.create'>): Refused | null {
  const { kind, format, administrator } = command
  const field = 'admin_value'
  if (kind === 'vlan') return administrator === null ? null : checkName(field, administrator)
  if (format === null) {
    const reason = kind === 'vni' ? 'VNIs have none' : 'AS numbers have none'
    return administrator === null ? null : invalid(field, administrator, reason)
  }
  if (administrator === null) return invalid(field, administrator, because('missing'))
  const reason = explainInvalidAdministrator(format, administrator)
  return reason === null ? null : invalid(field, administrator, reason)
}
