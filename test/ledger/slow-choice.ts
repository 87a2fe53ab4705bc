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

/** In the order in which they are tried. @param vrfId that of the filter */
export function offeredBy(
  { ids, filter }: NetworkChoice,
  all: readonly Network[],
  vrfId: number,
): Network[] {
  if (filter === null) return [...new Set(ids)].flatMap(id => all.filter(one => one.id === id))
  const parent = filter.parentCidr
    ? (parseCidr(filter.parentCidr) as Cidr)
    : all.find(({ id }) => id === filter.parentId)
  const hasLabel = ({ tags }: Network, key: 'tenant' | 'site' | 'role') =>
    filter[key] === null || slugOf(tagValue(tags, key) ?? '') === slugOf(filter[key])
  const isWanted = (tag: string) => filter.tags.some(one => `${tag}=`.startsWith(`${one}=`))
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
