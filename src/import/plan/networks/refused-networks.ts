// What the ledger or the planner has refused of networks, and of a source's removals, moves and resizes, and why. The
// next plan does without it.
import type { ImportCommand, SourceEntryKind } from '../../../ledger/index.js'
import type { Clause } from '../../clauses/clause.js'

type Facet = 'pool' | 'region'

export class RefusedNetworks {
  readonly #reasons = new Map<string, Clause | null>()

  get count(): number {
    return this.#reasons.size
  }

  /** @param facet if the network itself was made @returns false if the step changes only its own row, or is known already */
  add(command: ImportCommand, facet: Facet | undefined, reason: Clause): boolean {
    return this.#add(keyOf(command, facet), reason)
  }

  keepEntry(kind: SourceEntryKind, id: number, reason: Clause): void {
    this.#add(`remove ${kind} ${id}`, reason)
  }

  keepSize(networkId: number): void {
    this.#add(`resize ${networkId}`, null)
  }

  /** The host's own row will tell why. */
  keepHost(allocationId: number): void {
    this.#add(`move ${allocationId}`, null)
  }

  #add(key: string | null, reason: Clause | null): boolean {
    if (key === null || this.#reasons.has(key)) return false
    this.#reasons.set(key, reason)
    return true
  }

  /** Why the new network, or its pool or region, cannot be made; null if nothing is known against it. */
  whyNotMade(vrf: string, cidr: string, facet?: Facet): Clause | null {
    return this.#reasons.get(`${facet ?? 'network'} ${vrf} ${cidr}`) ?? null
  }

  whyNotEdited(networkId: number): Clause | null {
    return this.#reasons.get(`edit ${networkId}`) ?? null
  }

  mayResize(networkId: number): boolean {
    return !this.#reasons.has(`resize ${networkId}`)
  }

  /** @returns undefined if the host may move, and null if its own row tells why it cannot */
  whyNotMoved(allocationId: number): Clause | null | undefined {
    return this.#reasons.get(`move ${allocationId}`)
  }

  whyNotRemoved(kind: SourceEntryKind, id: number): Clause | null {
    return this.#reasons.get(`remove ${kind} ${id}`) ?? null
  }
}

function keyOf(command: ImportCommand, facet: Facet | undefined): string | null {
  if (command.type === 'subnet.create')
    return `${facet ?? 'network'} ${command.vrf} ${command.cidr}`
  if (command.type === 'source.remove') return `remove ${command.kind} ${command.id}`
  if (command.type === 'source.resize') return `resize ${command.id}`
  if (command.type === 'source.move') return `move ${command.id}`
  return command.type === 'subnet.update' ? `edit ${command.id}` : null
}
