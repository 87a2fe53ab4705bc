// Recognizes a merge in the history. Deleting a network and giving its contents to its parent records the same changes.

import { isFailure } from '../../../lib/index.js'
import { dhcpOfImage } from '../../core/dhcp/scope.js'
import type { Change } from '../../core/history/change.js'
import { deepEqual } from '../../core/no-change.js'
import type { Image } from '../../declarations/image.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { cidrContains } from '../../space/address/range.js'

type Step = Pick<Change, 'entity' | 'before' | 'after'>

export type Merge = {
  /** The network that kept its id. */
  readonly id: number
  /** The images of all the networks before the merge, beginning with that one. */
  readonly formers: readonly Image[]
}

/** @param changes those of one log entry, in order, or their net effect on each object @returns null for any other entry */
export function mergeIn(changes: readonly Step[]): Merge | null {
  const byId = new Map<unknown, { readonly before: Image; readonly after: Image | null }>()
  for (const { entity, before, after } of changes) {
    if (entity !== 'network') continue
    if (before === null) return null
    byId.set(before.id, { before: byId.get(before.id)?.before ?? before, after })
  }
  const networks = [...byId.values()]
  const deleted = networks.filter(({ after }) => after === null).map(({ before }) => before)
  const [outer, ...rivals] = networks.filter(
    ({ before, after }) =>
      after !== null &&
      (after.cidr !== before.cidr ||
        after.vrf_id !== before.vrf_id ||
        deleted.some(one => contains(after, one))),
  )
  if (deleted.length === 0 || !outer?.after || rivals.length > 0) return null
  const { before, after } = outer
  const formers = [before, ...deleted]
  const scopes = formers.flatMap(one => dhcpOfImage(one) ?? [])
  const isMerge =
    formers.every(one => contains(after, one)) &&
    [after, ...formers].every(one => one.pool_id === undefined) &&
    deleted.every(one => one.region_name === undefined) &&
    scopes.length <= 1 &&
    deepEqual(scopes[0] ?? null, dhcpOfImage(after))
  return isMerge ? { id: Number(before.id), formers } : null
}

function contains(outer: Image, inner: Image): boolean {
  const around = parseCidr(String(outer.cidr))
  const within = parseCidr(String(inner.cidr))
  if (isFailure(around) || isFailure(within)) return false
  return outer.vrf_id === inner.vrf_id && cidrContains(around, within)
}
