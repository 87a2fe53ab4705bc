// Finds the entries of `dhcp.relays` that overlap a scope, without comparing every scope with every relay.
import { parseIpv4 } from '../../ledger/index.js'

export type Span = { readonly first: number; readonly last: number }

/** For each list, the sorted first addresses of its CIDRs, by their size. A list that changes is replaced. */
const indexes = new WeakMap<readonly string[], ReadonlyMap<number, readonly number[]>>()

/** @param relays addresses and CIDRs */
export function relaysOverlapping(relays: readonly string[], span: Span): Span[] {
  const index = indexes.get(relays) ?? indexOf(relays)
  indexes.set(relays, index)
  return [...index].flatMap(([size, firsts]) =>
    firsts
      .slice(countUpTo(firsts, span.first - size), countUpTo(firsts, span.last))
      .map(first => ({ first, last: first + size - 1 })),
  )
}

function indexOf(relays: readonly string[]): Map<number, number[]> {
  const index = new Map<number, number[]>()
  for (const relay of relays.filter(text => !text.includes(':'))) {
    const [address = '', length = '32'] = relay.split('/')
    const size = 2 ** (32 - Number(length))
    const firsts = index.get(size) ?? []
    firsts.push(Math.floor(parseIpv4(address) / size) * size)
    index.set(size, firsts)
  }
  for (const firsts of index.values()) firsts.sort((a, b) => a - b)
  return index
}

function countUpTo(sorted: readonly number[], max: number): number {
  let low = 0
  let high = sorted.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((sorted[middle] as number) <= max) low = middle + 1
    else high = middle
  }
  return low
}
