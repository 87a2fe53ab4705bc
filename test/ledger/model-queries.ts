// Compares the ledger's address space queries with the slow reference model, which counts address by address.
import type { AddressRange, Ledger, Network } from '../../src/ledger/index.js'
import { same } from './model-agreement.js'
import { isFree, isLive, type ModelSpace, rangeOf } from './model-space.js'

/** @throws naming the first query whose result differs from the model's. */
export function checkQueries(ledger: Ledger, space: ModelSpace): void {
  for (let vrfId = 1; vrfId <= space.vrfs.length; vrfId++) {
    same([...ledger.networksInTreeOrder(vrfId)], space.inTreeOrder(vrfId), 'networks in tree order')
  }
  for (const network of space.networks) checkNetwork(ledger, space, network)
  for (const range of space.ranges) {
    const cells = space.cells(space.home(range.networkId) as Network, range)
    const free = cells.filter(cell => cell.usable && isFree(cell)).map(({ address }) => address)
    same(ledger.plan.range(range.id), range, `range ${range.id}`)
    same(listed([...ledger.plan.freeInRange(range.id)]), free, `free in range ${range.id}`)
    same(
      ledger.plan.rangeFullness(range.id)?.free,
      BigInt(free.length),
      `range ${range.id}'s count`,
    )
  }
}

function checkNetwork(ledger: Ledger, space: ModelSpace, network: Network): void {
  const { id, vrfId, family, first } = network
  // A cell is one of the network's own addresses (those outside its inner networks), with its state.
  const cells = space.cells(network).filter(cell => cell.usable)
  const own = cells.map(({ address }) => address)
  const free = cells.filter(isFree).map(({ address }) => address)
  for (const [skip, limit] of [
    [0, 100],
    [1, 2],
    [own.length - 1, 5],
  ] as const) {
    if (skip < 0) continue
    const page = (all: readonly bigint[]) => all.slice(skip, skip + limit)
    const asked = `${limit} from ${skip} on of network ${id}`
    same(listed(ledger.ownAddresses(id, BigInt(skip), limit)), page(own), `own ${asked}`)
    same(listed(ledger.freeAddresses(id, BigInt(skip), limit)), page(free), `free ${asked}`)
  }
  same(
    listed(ledger.plan.offered(id, 0n, 1000)),
    space.offered(network),
    `what network ${id} offers`,
  )
  const live = space.claims(id, rangeOf(network)).filter(isLive)
  for (const kind of ['address', 'run'] as const) {
    const ofKind = live.filter(claim => claim.kind === kind)
    same(ledger.claimCount(id, kind), ofKind.length, `allocations (${kind}) in network ${id}`)
  }
  const address = { family, value: first }
  // 999 exceeds every prefix length, so this finds the most specific network.
  const at = space.around(vrfId, family, { first, last: first }, 999)[0]
  same(ledger.networkAt(vrfId, address), at ?? null, `the network at ${first}`)
}

/** Expands ranges to single addresses. */
function listed(ranges: readonly AddressRange[]): bigint[] {
  return ranges.flatMap(({ first, last }) =>
    Array.from({ length: Number(last - first) + 1 }, (_, at) => first + BigInt(at)),
  )
}
