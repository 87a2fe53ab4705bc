// Counts tag uses at startup. Allocations ("claims") are counted while other code loads them, so no row is read twice.
import type { LedgerImage } from '../../core/ports.js'
import type { TagUses } from './tag-uses.js'

const NO_TAGS: readonly string[] = []

/** Wraps the startup data (`image`) so that its claims' tags are counted as they are iterated. */
export function withTagCounting(uses: TagUses, image: LedgerImage): LedgerImage {
  for (const { tags } of image.networks) uses.load('network', tags)
  for (const { tags } of image.ranges) uses.load('range', tags)
  const { vrfs, numberPools, catalogue } = image
  const entitiesByKind = [
    ['vrf', vrfs],
    ['number-pool', numberPools],
    ['tag', catalogue.tags],
  ] as const
  for (const [kind, entities] of entitiesByKind)
    for (const { details } of entities) uses.load(kind, details?.tags ?? NO_TAGS)
  const claims = () =>
    counted(image.claims(), claims => {
      if (claims.status === 'allocated') uses.loadAllocations(claims)
    })
  const numberClaims = () =>
    counted(image.numberClaims(), ({ details }) => uses.load('number', details?.tags ?? NO_TAGS))
  return { ...image, claims, numberClaims }
}

function* counted<Item>(items: Iterable<Item>, count: (item: Item) => void): Iterable<Item> {
  for (const item of items) {
    count(item)
    yield item
  }
}
