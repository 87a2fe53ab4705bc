// Allocates, updates and releases numbers (VLAN ids, ASNs, route targets and distinguishers). An allocated number is a
// "claim". Unless the caller names one, it gets the lowest number that is free in the pool and in all overlapping
// pools. Helpers return either a value or `Refused`.

import { isFailure } from '../../../lib/index.js'
import { changeDetails } from '../../core/catalogue/detail-checks.js'
import { checkLine, checkRevision, NAME_CHARACTERS_MAX } from '../../core/checks.js'
import { checkDataConfirmed } from '../../core/choice/unconfirmed.js'
import { heldBy } from '../../core/claims/holder.js'
import { noteRepeat } from '../../core/claims/holder-requests.js'
import { checkHolder, heldNumber } from '../../core/claims/holders.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../../core/decision.js'
import type { NumberClaim, NumberPool } from '../../core/entities.js'
import { numberImage } from '../../core/history/images.js'
import { changesNothing } from '../../core/no-change.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import { formatNumber, isReserved, parseNumber } from '../../space/numbers/number-format.js'
import { saveNetwork } from '../networks/networks.js'
import { checkVlansUnused, lowestFreeNumber, networksInVlan } from '../networks/vlan-links.js'
import { endNumberClaim } from './end-number-claim.js'
import { findNumberPool } from './number-pools.js'
import { numberTaken } from './number-taken-refusal.js'
import { checkUnusedByVrfs, removeFromVrfs, warnOfVrfUse } from './vrf-uses.js'

export function allocateNumber(
  context: CommandContext,
  command: Command<'number.allocate'>,
): Decision {
  const pool = findNumberPool(context, command.pool)
  if (isFailure(pool)) return pool
  const again = checkHolder(command.holder) ?? numberAgain(context, pool, command)
  if (again !== null) return again
  const value =
    command.value === null
      ? nextNumber(context, pool)
      : requestedNumber(context, pool, command.value)
  if (typeof value !== 'number') return value
  const { name = null } = command
  const refused =
    checkName(name) ?? (command.unlessUsed ? checkUnusedByVrfs(context, pool, value) : null)
  if (refused !== null) return refused
  const merged = changeDetails(context, null, command.details, pool.kind)
  if (isFailure(merged)) return merged
  const former = formerClaimOf(context, command, { poolId: pool.id, value })
  const number: NumberClaim = {
    id: former?.id ?? context.rows.nextId('number'),
    poolId: pool.id,
    value,
    description: command.description,
    owner: command.owner,
    name,
    status: 'allocated',
    allocatedMs: context.timeMs,
    releasedMs: null,
    revision: context.revision,
    details: merged.details,
    creatorId: context.creatorId,
    ...heldBy(command.holder),
  }
  if (former === null) context.rows.insertNumberClaim(number)
  else context.rows.updateNumberClaim(number)
  context.numbers.claim(pool, value)
  if (command.value !== null) warnOfVrfUse(context, 'number-used-by-vrf', pool, value)
  const before = former && numberImage(former, pool)
  context.record('number.allocated', 'number', number.id, before, numberImage(number, pool))
  return answer({ type: 'number', number, pool })
}

/** The released claim that an undo brings back; null if it was pruned or was another number. */
function formerClaimOf(
  { rows, isUndo }: CommandContext,
  { formerId }: Command<'number.allocate'>,
  { poolId, value }: Pick<NumberClaim, 'poolId' | 'value'>,
): NumberClaim | null {
  const former = isUndo && formerId !== undefined ? rows.releasedNumberClaim(formerId) : null
  return former?.poolId === poolId && former.value === value ? former : null
}

/** null unless the holder has a number of the pool already. */
function numberAgain(
  context: CommandContext,
  pool: NumberPool,
  { holder: name, value }: Command<'number.allocate'>,
): Decision | null {
  const number = name === undefined ? null : heldNumber(context, pool.id, name)
  if (name === undefined || number === null) return null
  if (value !== null && parseNumber(pool, value) !== number.value)
    return refuse({ code: 'holder-differs', name, value: formatNumber(pool, number.value) })
  noteRepeat(context, name, number, null)
  return answer({ type: 'number', number, pool, repeated: true })
}

export function updateNumber(context: CommandContext, command: Command<'number.update'>): Decision {
  const found = findClaim(context, command)
  if (isFailure(found)) return found
  const { claim, pool } = found
  const { name = claim.name, description = claim.description, owner = claim.owner } = command.set
  const refused = checkName(name)
  if (refused !== null) return refused
  const merged = changeDetails(context, claim.details, command.set, pool.kind)
  if (isFailure(merged)) return merged
  const { value: text = command.value } = command.set
  const value =
    parseNumber(pool, text) === claim.value ? claim.value : requestedNumber(context, pool, text)
  if (typeof value !== 'number') return value
  const followers = value === claim.value ? [] : networksInVlan(context, found)
  if (followers.length > COMMAND_ROWS_MAX)
    return refuse({ code: 'too-many-rows', rows: followers.length, rowsMax: COMMAND_ROWS_MAX })
  const { details } = merged
  const { revision } = context
  const number: NumberClaim = { ...claim, value, name, description, owner, details, revision }
  if (changesNothing(context, claim, number)) return answer({ type: 'number', number: claim, pool })
  context.rows.updateNumberClaim(number)
  if (value !== claim.value) {
    context.numbers.claim(pool, value)
    context.numbers.release(pool, claim.value)
    warnOfVrfUse(context, 'number-used-by-vrf', pool, value)
    warnOfVrfUse(context, 'vrf-keeps-number', pool, claim.value)
  }
  const images = [numberImage(claim, pool), numberImage(number, pool)] as const
  context.record('number.updated', 'number', number.id, ...images)
  for (const { network } of followers)
    saveNetwork(context, network, {
      subnet: network.subnet && { ...network.subnet, vlanId: value },
    })
  return answer({ type: 'number', number, pool })
}

export function releaseNumber(
  context: CommandContext,
  command: Command<'number.release'>,
): Decision {
  const found = findClaim(context, command)
  if (isFailure(found)) return found
  const { claim, pool } = found
  const leavesVrfs = command.fromVrfs === true && pool.kind === 'rt'
  const refused =
    (command.unlessUsed ? checkVlansUnused(context, pool, [claim]) : null) ??
    (leavesVrfs ? removeFromVrfs(context, formatNumber(pool, claim.value)) : null)
  if (refused !== null) return refused
  const number = endNumberClaim(context, claim, pool, 'named')
  return answer({ type: 'number', number, pool })
}

/** The live claim on a number. */
function findClaim(
  context: CommandContext,
  { pool: poolName, value: text, ifRevision }: Command<'number.release'> | Command<'number.update'>,
): { readonly claim: NumberClaim; readonly pool: NumberPool } | Refused {
  const pool = findNumberPool(context, poolName)
  if (isFailure(pool)) return pool
  const value = parseNumber(pool, text)
  const claim = value === null ? null : context.rows.numberClaim(pool.id, value)
  if (claim === null) return refuse({ code: 'number-not-found', pool: pool.name, value: text })
  return checkRevision(ifRevision, claim.revision) ?? { claim, pool }
}

function checkName(name: string | null): Refused | null {
  return name === null ? null : checkLine('name', name, NAME_CHARACTERS_MAX)
}

function nextNumber(context: CommandContext, pool: NumberPool): number | Refused {
  const exhausted = { pool: pool.name, wanted: '1', free: '0' }
  return (
    checkDataConfirmed(context) ??
    lowestFreeNumber(context, pool) ??
    refuse({ code: 'pool-exhausted', kind: 'number', ...exhausted })
  )
}

function requestedNumber(
  context: CommandContext,
  pool: NumberPool,
  text: string,
): number | Refused {
  const number = parseNumber(pool, text)
  const { rangeStart, rangeEnd } = pool
  if (number === null || number < rangeStart || number > rangeEnd) {
    const ends = [formatNumber(pool, rangeStart), formatNumber(pool, rangeEnd)]
    return invalid('value', text, `must be from ${ends.join(' to ')}, in that spelling`)
  }
  const holderPoolId = context.numbers.holder(pool, number, context.version)
  // Before command version 7, reserved AS numbers could be allocated, and old logs must replay the same way.
  if (holderPoolId === null && context.version >= 7 && isReserved(pool, number))
    return invalid('value', text, 'is a reserved AS number, which nobody may use')
  if (holderPoolId === null) return number
  const isShared = pool.kind === 'vlan' && holderPoolId !== pool.id
  return numberTaken(context, pool, { number, holderPoolId, text }, isShared ? 'same-domain' : null)
}
