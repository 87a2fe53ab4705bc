// What may not overlap when the contents of several networks come together. Part of the slow reference model that the
// ledger is compared with.
import { type Network, networkRange } from '../../src/ledger/index.js'
import type { Adopted } from './model-adoption.js'
import { inTheWay } from './model-holders.js'
import { refuse } from './model-refused.js'
import { contains, touches } from './model-space.js'

type Content = Pick<Adopted, 'claims' | 'reservations'>

/** The claims of the sources may not overlap in one network, as a block and those in a network inside it would. */
export function checkApart(target: Network, content: Content): void {
  const claims = [...content.claims].sort((a, b) => Number(a.first - b.first))
  claims.forEach((claim, at) => {
    if (claims.slice(0, at).some(other => touches(other, claim))) refuse(inTheWay(target, claim))
  })
}

/** Nor may a reservation lie in a block, or anything in a block that comes from the parent. */
export function checkBlocksEmpty(target: Network, parts: readonly Content[]): void {
  const claims = parts.flatMap(part => part.claims)
  const ranges = [...claims, ...parts.flatMap(part => part.reservations).map(networkRange)]
  for (const block of claims.filter(({ kind }) => kind === 'block')) {
    if (ranges.some(one => one !== block && contains(block, one))) refuse(inTheWay(target, block))
  }
}
