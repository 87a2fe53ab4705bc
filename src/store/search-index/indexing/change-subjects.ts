// Determines the subject of a change: a finer type than its entity, such as a VLAN instead of a number.
import { type Change, type Image, type NumberKind, numberKinds } from '../../../ledger/index.js'
import { entryKeyOf, isMadeAsAggregate, isMarkedHidden, tagValue } from '../../../lib/index.js'
import { DEFAULT_VRF } from '../occupant.js'
import type { ChangeSubjectName } from '../search-index-queries.js'

/** Stands for the kind of a deleted pool's numbers, until the pool's deletion is indexed and reveals it. */
export const numberOfPool = (poolId: number) => `number-of-pool-${poolId}` as const

/**
 * @param kindOfPool returns null if the pool no longer exists
 * @returns null for what is not an object of the address plan, such as a user, an address hold or the default VRF
 */
export function subjectOf(
  { entity, entityId, before, after }: Change,
  kindOfPool: (id: number) => NumberKind | null,
): ChangeSubjectName | ReturnType<typeof numberOfPool> | null {
  const image = after ?? before ?? {}
  switch (entity) {
    case 'allocation': {
      const isLive = before?.status === 'allocated' || after?.status === 'allocated'
      if (!isLive || image.allocated_cidr) return null
      return image.end_ip ? 'range' : 'address'
    }
    case 'range':
      return 'range'
    case 'network':
      return isAggregate(image) ? 'aggregate' : 'network'
    case 'vrf':
      return entityId === DEFAULT_VRF ? null : 'vrf'
    case 'number':
      return kindOfPool(Number(image.pool_id)) ?? numberOfPool(Number(image.pool_id))
    case 'number-pool': {
      const kind = numberKinds.names.find(name => name === image.kind)
      return kind === undefined || isMarkedHidden(customFieldsIn(image)) ? null : `${kind}-pool`
    }
    case 'tag': {
      const key = entryKeyOf(String(image.name))
      return key === undefined ? null : (key ?? 'tag')
    }
    default:
      return null
  }
}

function isAggregate(image: Image): boolean {
  const hasRir = Array.isArray(image.tags) && tagValue(image.tags, 'rir') !== null
  return hasRir && image.vrf_id === DEFAULT_VRF && isMadeAsAggregate(customFieldsIn(image))
}

function customFieldsIn(image: Image): Image | undefined {
  return image.custom_fields as Image | undefined
}
