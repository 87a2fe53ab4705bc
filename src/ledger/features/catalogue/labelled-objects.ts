// The kinds of object that can carry a site label, behind one interface.
import { isFailure } from '../../../lib/index.js'
import { type Place, placeOfNetwork } from '../../core/access/places.js'
import { spanOf } from '../../core/access/touch.js'
import { placeOf } from '../../core/access/touch-targets.js'
import { changeTags } from '../../core/catalogue/tags.js'
import { replaceReservation } from '../../core/claims/reservation-life.js'
import type { CommandContext } from '../../core/command-context.js'
import type { StepCommand } from '../../core/commands.js'
import { type Decision, done } from '../../core/decision.js'
import { formatNumber } from '../../space/numbers/number-format.js'
import type { CarrierKind } from './commands.js'

export type Carrier = {
  readonly tags: readonly string[] | undefined
  /** null if no grant can cover it. */
  readonly place: Place | null
  /** Does not check grants. */
  readonly retag: (tags: readonly string[]) => Decision
}

type Edit = { readonly ifRevision: null; readonly set: { readonly tags: readonly string[] } }
/** @returns null if the object was deleted or has ended */
type Finder = (context: CommandContext, id: number) => Carrier | null

function editWith(context: CommandContext, stepOf: (edit: Edit) => StepCommand): Carrier['retag'] {
  return tags => {
    const step = stepOf({ ifRevision: null, set: { tags } })
    return context.commands[step.type].rule(context, step)
  }
}

export const carrierFinders: { readonly [Kind in CarrierKind]: Finder } = {
  network: (context, id) => {
    const network = context.space.node(id)?.network
    if (network === undefined) return null
    const retag = editWith(context, edit => ({ type: 'network.update', id, ...edit }))
    return { tags: network.tags, place: placeOfNetwork(network), retag }
  },
  allocation: (context, id) => {
    const allocation = context.rows.allocation(id)
    if (allocation?.status !== 'allocated') return null
    const retag = editWith(context, edit => ({ type: 'allocation.update', id, ...edit }))
    return { tags: allocation.tags, place: placeOf(context, allocation), retag }
  },
  range: (context, id) => {
    const range = context.space.ranges.get(id)?.range
    if (range === undefined) return null
    const retag = editWith(context, edit => ({ type: 'range.update', id, ...edit }))
    return { tags: range.tags, place: placeOf(context, range), retag }
  },
  reservation: (context, id) => {
    const old = context.rows.reservation(id)
    if (old?.status !== 'active' || old.details === null) return null
    const { details } = old
    // `reservation.update` is only for the holder and admins, so one reservation could block a manager's rename.
    const retag = (tags: readonly string[]): Decision => {
      const parsed = changeTags(context, details.tags, tags)
      if (isFailure(parsed)) return parsed
      const after = { ...old, details: { ...details, ...parsed }, revision: context.revision }
      replaceReservation(context, 'reservation.updated', old, after)
      return done()
    }
    return { tags: details.tags, place: placeOf(context, { ...old, ...spanOf(old) }), retag }
  },
  number: (context, id) => {
    const claim = context.rows.numberClaimWithId(id)
    const pool = claim && context.numbers.pool(claim.poolId)
    if (claim === null || pool === null) return null
    const target = { pool: pool.name, value: formatNumber(pool, claim.value) }
    const retag = editWith(context, edit => ({ type: 'number.update', ...target, ...edit }))
    return { tags: claim.details?.tags, place: { poolId: pool.id }, retag }
  },
  'number-pool': (context, id) => {
    const pool = context.numbers.pool(id)
    if (pool === null) return null
    const retag = editWith(context, edit => ({
      type: 'number-pool.update',
      name: pool.name,
      ...edit,
    }))
    return { tags: pool.details?.tags, place: { poolId: id }, retag }
  },
  vrf: (context, id) => {
    const vrf = context.vrfs.get(id)
    const retag = editWith(context, edit => ({ type: 'vrf.update', id, ...edit }))
    return vrf && { tags: vrf.details?.tags, place: null, retag }
  },
  tag: (context, id) => {
    const tag = context.catalogue.tag(id)
    const retag = editWith(context, edit => ({ type: 'tag.update', id, ...edit }))
    return tag && { tags: tag.details?.tags, place: null, retag }
  },
}
