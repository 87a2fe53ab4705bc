// What the ledger has refused of networks in a rehearsal, and why. The next plan does without it.
import type { ImportCommand } from '../../../ledger/index.js'
import type { Clause } from '../../clauses/clause.js'

type Facet = 'pool' | 'region'

export class RefusedNetworks {
  readonly #reasons = new Map<string, Clause>()

  /** @param facet if the network itself was made @returns false if the step is not a network's, or is known already */
  add(command: ImportCommand, facet: Facet | undefined, reason: Clause): boolean {
    const key =
      command.type === 'subnet.create'
        ? `${facet ?? 'network'} ${command.vrf} ${command.cidr}`
        : command.type === 'subnet.update' && `edit ${command.id}`
    if (key === false || this.#reasons.has(key)) return false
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
}
