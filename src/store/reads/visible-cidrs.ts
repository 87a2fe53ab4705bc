// Looks things up in what a confined caller may see, at a cost that hardly grows with the number of grants.
import { type Cidr, lastAddress, parseCidr, type Span, type Visible } from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'

/** The visible CIDRs of the VRF that share an address with the span, in order. Does not visit the others. */
export function* cidrsOverlapping(visible: Visible, vrfId: number, span: Span): Generator<Cidr> {
  const cidrs = visible.cidrs.get(vrfId) ?? []
  let [low, high] = [0, cidrs.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    const cidr = cidrs[middle] as Cidr
    const isBefore =
      cidr.family === span.family ? lastAddress(cidr) < span.first : cidr.family < span.family
    if (isBefore) low = middle + 1
    else high = middle
  }
  for (
    let cidr = cidrs[low];
    cidr?.family === span.family && cidr.first <= span.last;
    cidr = cidrs[++low]
  )
    yield cidr
}

/** The inverse of `Visible.key`. */
export function visibleOfKey(key: string): Visible {
  const [vrfIds, texts, poolIds, zoneIds]: [number[], [number, string[]][], number[], number[]] =
    JSON.parse(key)
  const read = (list: string[]) =>
    list.map(text => parseCidr(text)).flatMap(cidr => (isFailure(cidr) ? [] : cidr))
  const cidrs = new Map(texts.map(([vrfId, list]) => [vrfId, read(list)]))
  return {
    vrfIds: new Set(vrfIds),
    cidrs,
    poolIds: new Set(poolIds),
    zoneIds: new Set(zoneIds),
    key,
  }
}
