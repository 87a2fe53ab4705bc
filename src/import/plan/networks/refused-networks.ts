// What the ledger has refused of networks and of a source's removals in a rehearsal, and why. The next plan does without it.
import type { ImportCommand, SourceEntryKind } from '../../../ledger/index.js'
import type { Clause } from '../../clauses/clause.js'

type Facet = 'pool' | 'region'

export class RefusedNetworks {
  readonly #reasons = new Map<string, Clause>()

  get count(): number {
    return this.#reasons.size
  }

  /** @param facet if the network itself was made @returns false if the step changes only its own row, or is known already */
  add(command: ImportCommand, facet: Facet | undefined, reason: Clause): boolean {
    const key = keyOf(command, facet)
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

  whyNotRemoved(kind: SourceEntryKind, id: number): Clause | null {
    return this.#reasons.get(`remove ${kind} ${id}`) ?? null
  }
}

function keyOf(command: ImportCommand, facet: Facet | undefined): string | null {
  if (command.type === 'subnet.create')
    return `${facet ?? 'network'} ${command.vrf} ${command.cidr}`
  if (command.type === 'source.remove') return `remove ${command.kind} ${command.id}`
  return command.type === 'subnet.update' ? `edit ${command.id}` : null
}
