// Checks old route targets, route distinguishers and pool names. Two VRFs with one target exchange their routes.
import {
  canonicalRouteValue,
  parseRouteValue,
  type RouteKind,
  routeValuesIn,
} from '../../../lib/index.js'
import { sees, seesVrf } from '../../core/access/touch.js'
import type { Moment } from '../../core/catalogue/site-changes.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Refused } from '../../core/decision.js'
import type { Vrf } from '../../core/entities.js'
import type { CustomFields, Image } from '../../declarations/image.js'
import { routeFormats } from '../../declarations/names.js'
import { hasGained, isNewcomer, type Owner } from './later-owners.js'
import type { Subject } from './subjects.js'
import { type ReferenceCheck, refuseTaken, type TakenKind, textsIn } from './taken-value.js'

const takenKinds: Record<RouteKind, TakenKind> = { rt: 'route-target', rd: 'route-distinguisher' }

export const routeTargets: ReferenceCheck = {
  read: stored => routeValuesIn({ import_targets: stored }, 'rt'),
  check: (context, value, _, since) =>
    checkUsers(context, 'rt', value, since) ??
    (context.vrfs.using('rt', value).length > 0 ? null : checkClaim(context, 'rt', value, since)),
}

/** The rule itself refuses a distinguisher that another VRF has. */
export const routeDistinguishers: ReferenceCheck = {
  read: rd => routeValuesIn({ rd }, 'rd'),
  check: (context, value, _, since) =>
    context.vrfs.using('rd', value).length > 0 ? null : checkClaim(context, 'rd', value, since),
}

/** The rule itself refuses a number that a pool has allocated. */
export const poolNumbers: ReferenceCheck = {
  read: textsIn,
  check: (context, value, { old }, since) => {
    const kind = context.numbers.poolNamed(String(old.pool))?.kind
    const isAllocatedAgain = old.type === 'number.allocate' || valueIsSet(old)
    if (!isAllocatedAgain || (kind !== 'rt' && kind !== 'rd')) return null
    return checkUsers(context, kind, canonicalRouteValue(value), since)
  },
}

export const poolNames: ReferenceCheck = { read: textsIn, check: checkPoolName }

function valueIsSet({ set }: Subject['old']): boolean {
  return typeof set === 'object' && set !== null && 'value' in set
}

/** If one of the VRFs that use the value already did so then, it is shared on purpose, and others may have joined. */
function checkUsers(
  context: CommandContext,
  kind: RouteKind,
  value: string,
  since: Moment,
): Refused | null {
  const hasValue = (image: Image): boolean =>
    routeValuesIn(image.custom_fields as CustomFields | undefined, kind).includes(value)
  // The VRF that was changed longest ago needs the least of the history.
  const users = context.vrfs.using(kind, value).sort((a, b) => a.revision - b.revision)
  if (!users.every(vrf => hasGained(context, ownerOfVrf(context, vrf), since, hasValue)))
    return null
  const named = users.find(({ id }) => seesVrf(context, id)) ?? users[0]
  return named ? refuseTaken(takenKinds[kind], value, ownerOfVrf(context, named)) : null
}

function ownerOfVrf(context: CommandContext, { id, revision, createdMs, name }: Vrf): Owner {
  const seenName = seesVrf(context, id) ? name : null
  return { entity: 'vrf', entityId: id, revision, createdMs, name: seenName }
}

/** A pool may have given the value to somebody who has not put it on a VRF yet. */
function checkClaim(
  context: CommandContext,
  kind: RouteKind,
  value: string,
  since: Moment,
): Refused | null {
  const { numbers, rows, version } = context
  const parsed = parseRouteValue(value)
  if (parsed === null) return null
  const { administrator, number } = parsed
  for (const format of routeFormats.names) {
    const poolId = numbers.holder({ kind, format, administrator }, number, version)
    const pool = poolId === null ? null : numbers.pool(poolId)
    const claim = pool && rows.numberClaim(pool.id, number)
    if (pool === null || claim === null) continue
    const { id: entityId, revision, allocatedMs: createdMs } = claim
    const name = sees(context, { poolId: pool.id }) ? pool.name : null
    const owner: Owner = { entity: 'number', entityId, revision, createdMs, name }
    if (isNewcomer(context, owner, since)) return refuseTaken(takenKinds[kind], value, owner)
  }
  return null
}

/** A released number must not return into another pool that has taken the name of its deleted one. */
function checkPoolName(
  context: CommandContext,
  poolName: string,
  _subject: Subject,
  since: Moment,
): Refused | null {
  const pool = context.numbers.poolNamed(poolName)
  if (pool === null) return null
  const { id: entityId, revision, createdMs } = pool
  const name = sees(context, { poolId: entityId }) ? poolName : null
  const owner: Owner = { entity: 'number-pool', entityId, revision, createdMs, name }
  return isNewcomer(context, owner, since) ? refuseTaken('pool', poolName, owner) : null
}
