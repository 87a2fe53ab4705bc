// Which networks a list or filter offers, found without any index. For the walk and the slow reference model.
import {
  type Cidr,
  formatCidr,
  type Network,
  type NetworkChoice,
  networkRange,
  parseCidr,
  rangeContains,
} from '../../src/ledger/index.js'
import { slugOf, statusOf, tagValue } from '../../src/lib/index.js'

type LabelKey = 'tenant' | 'site' | 'role'

/** Its own, or else that of the smallest network around it that has one. A role is never another network's. */
export function inheritedLabel(
  network: Network,
  key: LabelKey,
  all: readonly Network[],
): string | null {
  const around = all.filter(outer => outer.vrfId === network.vrfId && liesInside(network, outer))
  const values = [network, ...(key === 'role' ? [] : around)]
    .sort((a, b) => b.prefixLength - a.prefixLength)
    .flatMap(({ tags }) => tagValue(tags, key) ?? [])
  return values[0] ?? null
}

/** As `offeredBy`, and then those that only inherit a label. */
export function offeredWithHeirs(
  choice: NetworkChoice,
  all: readonly Network[],
  vrfId: number,
): Network[] {
  const labelOf = (network: Network, key: LabelKey) => inheritedLabel(network, key, all)
  return [...new Set([...offeredBy(choice, all, vrfId), ...offeredBy(choice, all, vrfId, labelOf)])]
}

/** In the order in which they are tried. @param vrfId that of the filter */
export function offeredBy(
  { ids, filter }: NetworkChoice,
  all: readonly Network[],
  vrfId: number,
  labelOf = ({ tags }: Network, key: LabelKey) => tagValue(tags, key),
): Network[] {
  if (filter === null) return [...new Set(ids)].flatMap(id => all.filter(one => one.id === id))
  const parent = filter.parentCidr
    ? (parseCidr(filter.parentCidr) as Cidr)
    : all.find(({ id }) => id === filter.parentId)
  const hasLabel = (network: Network, key: LabelKey) =>
    filter[key] === null || slugOf(labelOf(network, key) ?? '') === slugOf(filter[key])
  const isWanted = (tag: string) =>
    filter.tags.some(one => one === tag || one === `${tag.split('=')[0]}=*`)
  return all
    .filter(one => one.vrfId === vrfId && one.family === (filter.family ?? one.family))
    .filter(one => filter.cidr === null || filter.cidr === formatCidr(one))
    .filter(one => filter.vlanId === null || filter.vlanId === one.subnet?.vlanId)
    .filter(one => filter.status === null || filter.status === statusOf(one.tags))
    .filter(one => filter.tags.length === 0 || one.tags.some(isWanted))
    .filter(one => hasLabel(one, 'tenant') && hasLabel(one, 'site') && hasLabel(one, 'role'))
    .filter(one => parent === undefined || liesInside(one, parent))
    .sort(
      (a, b) => a.family - b.family || Number(a.first - b.first) || a.prefixLength - b.prefixLength,
    )
}

function liesInside(inner: Cidr, outer: Cidr): boolean {
  const isSmaller = inner.family === outer.family && inner.prefixLength > outer.prefixLength
  return isSmaller && rangeContains(networkRange(outer), networkRange(inner))
}
