// What must hold in every state. Checked on the slow reference model, whose rows agree with the ledger's. A claim is
// an allocation that is live or on hold.
import { isSingleAddress, type Network, networkRange, usableRange } from '../../src/ledger/index.js'
import { same } from './model-agreement.js'
import { note } from './model-cases.js'
import { contains, isHeld, type ModelSpace, rangeOf, touches } from './model-space.js'

/** No two claims overlap, each is in its network's VRF, and addresses and gateways are usable in their network. */
export function checkOverlaps(space: ModelSpace): void {
  for (const network of space.networks) {
    const claims = space.claims(network.id, { first: 0n, last: 1n << 128n })
    claims.forEach((claim, at) => {
      const next = claims[at + 1]
      if (next !== undefined && next.first <= claim.last) {
        throw new Error(`claims ${claim.id} and ${next.id} overlap`)
      }
    })
    for (const { id, vrfId } of claims) same(vrfId, network.vrfId, `the VRF of claim ${id}`)
    const own = new Map(space.cells(network).map(cell => [cell.address, cell]))
    const gateway = network.subnet?.gateway ?? null
    const cell = gateway === null ? null : own.get(gateway)
    if (cell !== null && (!cell?.usable || cell.reservation !== null)) {
      throw new Error(`network ${network.id} cannot use its gateway`)
    }
    for (const claim of claims.filter(claim => claim.kind !== 'block')) {
      for (let at = claim.first; at <= claim.last; at += 1n) {
        if (!own.get(at)?.usable) throw new Error(`claim ${claim.id} has ${at} outside its network`)
      }
    }
  }
  if (space.allocations.some(isHeld)) note('held')
}

/** Nothing overlaps a reservation, except an address reserved inside a CIDR by the same holder. */
export function checkReserved(space: ModelSpace): void {
  const active = space.reservations.filter(({ status }) => status === 'active')
  for (const one of active) {
    const range = networkRange(one)
    const what = `reservation ${one.id}`
    for (const other of active) {
      if (other.id <= one.id || other.family !== one.family || other.vrfId !== one.vrfId) continue
      if (!touches(range, networkRange(other))) continue
      const [outer, inner] = one.prefixLength < other.prefixLength ? [one, other] : [other, one]
      const isNested = isSingleAddress(inner) && !isSingleAddress(outer)
      if (!isNested || outer.holder !== inner.holder) throw new Error(`${what} and ${other.id}`)
      note(outer.id < inner.id ? 'an address in a CIDR' : 'a CIDR around an address')
    }
    const networks = space.inTreeOrder(one.vrfId).filter(({ family }) => family === one.family)
    const isAround = (network: Network) => contains(rangeOf(network), range)
    // 999 exceeds every prefix length, so this finds the most specific network.
    const around = space.around(one.vrfId, one.family, range, 999)[0]
    same(one.networkId, around?.id ?? null, `the network of ${what}`)
    if (around !== undefined && space.claims(around.id, range).length > 0) {
      throw new Error(`${what} is allocated or on hold too`)
    }
    if (isSingleAddress(one)) continue
    if (networks.some(other => touches(rangeOf(other), range) && !isAround(other))) {
      throw new Error(`${what} has a network in it`)
    }
    if (around?.pool != null) note('a CIDR in a pool')
    // The reservation includes an address that hosts cannot use, such as the network's first.
    if (around !== undefined && !contains(usableRange(around), range)) note('a CIDR over an edge')
  }
}
