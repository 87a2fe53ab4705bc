// Plans the holders of a file's rows. A name holds one thing in a network or pool, and what exists keeps its own.
import { type Cidr, formatCidr } from '../../../ledger/index.js'
import { excerptOf } from '../../cells/field-limits.js'
import { clause } from '../../clauses/clause.js'
import type { Held, Item } from '../../rows.js'
import { refused, type Verdict } from '../verdict.js'

/** Where a holder's name is unique: among a network's allocations, among its children, or in a number pool. */
type HolderPlace =
  | { readonly kind: 'allocation' | 'network'; readonly vrf: string; readonly cidr: string }
  | { readonly pool: string }

export class HolderPlanner {
  /** Place and name → the row that gives the name something there. */
  readonly #rows = new Map<string, number>()

  /** As `added`. @param network undefined outside every network, where only the ledger checks */
  inNetwork(
    verdict: Verdict,
    row: number,
    item: Held & Pick<Item, 'type'>,
    vrf: string,
    network?: Cidr,
  ): Verdict {
    if (item.holders === undefined || network === undefined) return verdict
    const kind = item.type === 'network' ? 'network' : 'allocation'
    return this.added(verdict, row, item, { kind, vrf, cidr: formatCidr(network) })
  }

  /** For a row that adds something. @returns its verdict, or a refusal if an earlier row has one of its holders */
  added(verdict: Verdict, row: number, { holders }: Held, place: HolderPlace): Verdict {
    if (holders === undefined || verdict.result !== 'add') return verdict
    const keyOf = (name: string) => JSON.stringify([place, name])
    for (const name of holders) {
      const earlier = this.#rows.get(keyOf(name))
      if (earlier !== undefined)
        return refused(clause('row-holder-in-row', { row: earlier, name: excerptOf(name) }))
    }
    for (const name of holders) this.#rows.set(keyOf(name), row)
    return verdict
  }
}

/** For a row whose thing exists, with the holders `stored`. @returns a refusal if it is somebody else's */
export function heldByOther({ holders }: Held, stored: readonly string[]): Verdict | null {
  const [other] = stored
  if (other === undefined || holders?.some(name => stored.includes(name)) !== false) return null
  return refused(clause('row-held-by', { name: excerptOf(other) }))
}
