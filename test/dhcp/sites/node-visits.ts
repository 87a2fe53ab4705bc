// Sends the clients to the node, so that no client's lease or offer changes what a later one is given.
import { textOf } from '../messages.js'
import type { NewServer } from './new-server.js'
import { isInPool, type Pool, relayOf, type Visitor } from './site.js'
import { insist, release, type Visit, visit } from './visit.js'

/** `wish` is what the old server is to be asked for. */
export type NodeVisit = { readonly ours: Visit; readonly wish: string | undefined }

const WIRES_AT_ONCE = 32

/** @param named addresses that the file names outside of ranges */
export async function visitNode(
  node: NewServer,
  wires: readonly (readonly Visitor[])[],
  named: readonly string[],
): Promise<Map<Visitor, NodeVisit>> {
  await node.addRelays(wires.flat())
  const answers = new Map<Visitor, NodeVisit>()
  const waiting = wires.values()
  const work = async (): Promise<void> => {
    for (const visitors of waiting) {
      const wire = new WireOfNode(node, visitors, new Set([...named, ...visitors.map(relayOf)]))
      for (const visitor of visitors.toSorted((a, b) => Number(!a.wish) - Number(!b.wish))) {
        const { ours, wish } = await wire.visit(visitor)
        const { address } = ours.offer
        const keepsWish = visitor.pool
          ? !isInPool(visitor.pool, address)
          : visitor.wish || visitor.choice?.some(pool => isInPool(pool, address))
        answers.set(visitor, { ours, wish: keepsWish ? wish : address })
      }
    }
  }
  await Promise.all(Array.from({ length: WIRES_AT_ONCE }, work))
  return answers
}

/** Leases are kept until a pool is full: whether a released address is offered again depends on the clock. */
class WireOfNode {
  readonly #held = new Map<Visitor, Visit>()
  readonly #used: Set<string>
  readonly #pools: ReadonlySet<Pool>

  constructor(
    private readonly node: NewServer,
    visitors: readonly Visitor[],
    private readonly named: ReadonlySet<string>,
  ) {
    this.#used = new Set(named)
    this.#pools = new Set(visitors.flatMap(({ pool }) => pool ?? []))
  }

  async visit(visitor: Visitor): Promise<NodeVisit> {
    // Those with a wish are all alike, so one who got this address by chance stands for this one too.
    const alike =
      visitor.wish && [...this.#held.values()].find(({ ack }) => ack.address === visitor.wish)
    if (alike) return { ours: alike, wish: visitor.wish }
    await this.#release(holder => isSameClient(holder, visitor))
    // A full pool would send its clients to another.
    for (const pool of visitor.wish ? [] : this.#pools)
      if (!addressIn(pool, this.#used)) await this.#release((_, address) => isInPool(pool, address))
    const answer = visitor.pool
      ? await this.#tryPool(visitor, visitor.pool)
      : await this.#ask(visitor)
    const { address } = answer.ours.ack
    if (address) {
      this.#used.add(address)
      this.#held.set(visitor, answer.ours)
    }
    return answer
  }

  async #ask(visitor: Visitor): Promise<NodeVisit> {
    const { wish } = visitor
    const ours = await visit(this.node, visitor, wish)
    if (ours.ack.address || this.#held.size === 0) return { ours, wish }
    await this.#release(() => true)
    return { ours: await visit(this.node, visitor, wish), wish }
  }

  async #tryPool(visitor: Visitor, pool: Pool): Promise<NodeVisit> {
    const wish = addressIn(pool, this.#used) ?? addressIn(pool, this.named) ?? textOf(pool.first)
    const ours = await visit(this.node, visitor, wish)
    const isFresh = !this.#used.has(wish) && visitor.options?.[61] === undefined
    if (isFresh || !ours.ack.address || isInPool(pool, ours.ack.address)) return { ours, wish }
    // For some seconds an offer keeps its address from others, and its client from other addresses. A REQUEST ignores it.
    this.#used.add(ours.ack.address)
    await release(this.node, visitor, ours)
    return { ours: await insist(this.node, visitor, wish, ours), wish }
  }

  async #release(test: (holder: Visitor, address: string | undefined) => boolean): Promise<void> {
    for (const [holder, lease] of this.#held) {
      if (!test(holder, lease.ack.address)) continue
      await release(this.node, holder, lease)
      this.#held.delete(holder)
    }
  }
}

function isSameClient(one: Visitor, other: Visitor): boolean {
  const id = one.options?.[61]
  return one.mac === other.mac || (id !== undefined && String(id) === String(other.options?.[61]))
}

/** Not one that ends in 0 or 255, which some servers leave out. */
function addressIn({ first, last }: Pool, except: ReadonlySet<string>): string | undefined {
  for (let address = first; address <= last; address++)
    if (![0, 255].includes(address % 256) && !except.has(textOf(address))) return textOf(address)
  return undefined
}
