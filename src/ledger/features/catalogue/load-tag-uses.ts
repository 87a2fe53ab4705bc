// Counts tag uses at startup. Allocations ("claims") are counted while other code loads them, so no row is read twice.
import type { LedgerImage } from '../../core/ports.js'
import { subsetOfNetwork, subsetOfTag } from './tag-subsets.js'
import type { TagUses } from './tag-uses.js'

const NO_TAGS: readonly string[] = []

/** Wraps the startup data (`image`) so that its claims' tags are counted as they are iterated. */
export function withTagCounting(uses: TagUses, image: LedgerImage): LedgerImage {
  for (const { tags, vrfId, aggregate } of image.networks) {
    uses.load('network', tags, subsetOfNetwork(vrfId))
    uses.changeAggregate(undefined, aggregate)
  }
  for (const { tags } of image.ranges) uses.load('range', tags, null)
  for (const { details } of image.vrfs) uses.load('vrf', details?.tags ?? NO_TAGS, null)
  for (const { id, kind, details } of image.numberPools) {
    uses.subsets.addPool(id, kind)
    uses.load('number-pool', details?.tags ?? NO_TAGS, null)
  }
  for (const { name, details } of image.catalogue.tags)
    uses.load('tag', details?.tags ?? NO_TAGS, subsetOfTag(name))
  const claims = () =>
    counted(image.claims(), claims => {
      if (claims.status === 'allocated') uses.loadAllocations(claims)
    })
  const numberClaims = () =>
    counted(image.numberClaims(), ({ poolId, details }) =>
      uses.load('number', details?.tags ?? NO_TAGS, uses.subsets.ofNumberIn(poolId)),
    )
  return { ...image, claims, numberClaims }
}

function* counted<Item>(items: Iterable<Item>, count: (item: Item) => void): Iterable<Item> {
  for (const item of items) {
    count(item)
    yield item
  }
}
