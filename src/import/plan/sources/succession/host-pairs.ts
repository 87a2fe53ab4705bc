// Pairs the hosts that a listing no longer has at their addresses with the rows that have them elsewhere.
import type { Address, Allocation } from '../../../../ledger/index.js'
import { type HostIdentity, nameKey } from './host-identity.js'

export type OwnHost = { readonly vrf: string; readonly stored: Allocation }
export type HostRow = HostIdentity & { readonly vrf: string; readonly address: Address }
export type Move = OwnHost & {
  readonly to: Address
  /** Moves run in this order. */
  rank: number
}

export function placeKey(vrf: string, { family, value }: Address): string {
  return `${family} ${value} ${vrf}`
}

export function placeOfHost({ vrf, stored }: OwnHost): string {
  return placeKey(vrf, { family: stored.family, value: stored.first })
}

/**
 * Pairs by MAC address, and then by name, within one VRF and family. A value that several hosts or rows share pairs
 * none of them.
 * @returns the moves, by the `placeKey` of their destinations
 */
export function* pairHosts(
  hosts: readonly OwnHost[],
  rows: readonly HostRow[],
): Generator<null, Map<string, Move>> {
  const moves = new Map<string, Move>()
  const paired = new Set<OwnHost | HostRow>()
  const identifiers = [
    ({ mac }: HostIdentity) => mac,
    ({ hostname }: HostIdentity) => hostname && nameKey(hostname),
  ]
  for (const identify of identifiers) {
    const hostsByKey = yield* uniqueBy(hosts, host => {
      const { hostname, details, family } = host.stored
      const id = paired.has(host) ? null : identify({ hostname, mac: details?.mac ?? null })
      return id && `${family} ${id} ${host.vrf}`
    })
    if (hostsByKey.size === 0) continue
    const rowsByKey = yield* uniqueBy(rows, row => {
      const id = paired.has(row) ? null : identify(row)
      return id && `${row.address.family} ${id} ${row.vrf}`
    })
    for (const [key, host] of hostsByKey) {
      const row = rowsByKey.get(key)
      if (!host || !row || row.address.value === host.stored.first) continue
      paired.add(host).add(row)
      moves.set(placeKey(row.vrf, row.address), { ...host, to: row.address, rank: 0 })
      yield null
    }
  }
  return moves
}

/** A key that several items have maps to null. */
function* uniqueBy<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string | null,
): Generator<null, Map<string, Item | null>> {
  const byKey = new Map<string, Item | null>()
  for (const item of items) {
    const key = keyOf(item)
    if (key) byKey.set(key, byKey.has(key) ? null : item)
    yield null
  }
  return byKey
}

/**
 * A host moves after the one that takes its address, because that step ends its allocation, and it then need not leave
 * a placeholder. In a cycle, such as a swap, any host can be the first.
 */
export function rankMoves(moves: ReadonlyMap<string, Move>): void {
  const byOrigin = new Map([...moves.values()].map(move => [placeOfHost(move), move]))
  const firsts = [...byOrigin].filter(([origin]) => !moves.has(origin)).map(([, move]) => move)
  let rank = 0
  for (const first of [...firsts, ...moves.values()]) {
    let move: Move | undefined = first
    while (move !== undefined && byOrigin.delete(placeOfHost(move))) {
      move.rank = rank++
      move = byOrigin.get(placeKey(move.vrf, move.to))
    }
  }
}
