// Says whether a confined caller may see a thing. Every scoped read asks here.
import {
  type Cidr,
  type Network,
  networkRange,
  type Occupant,
  placeOfContent,
  placeOfNetwork,
  type Rights,
  type Span,
} from '../../ledger/index.js'
import { assert } from '../../lib/index.js'
import { cidrsOverlapping, type Reads, type StoreView } from '../../store/index.js'
import { Refused } from '../refusals.js'

/** An allocation, range or reservation. */
type Content = { readonly networkId: number | null; readonly vrfId: number } & (Span | Cidr)

const FEW_NETWORKS_MAX = 256

export class Visibility {
  readonly visible: NonNullable<Rights['visible']>
  readonly #store: Pick<StoreView, 'reads' | 'appliedIndex'>

  constructor(
    readonly rights: Rights,
    store: Pick<StoreView, 'reads' | 'appliedIndex'>,
  ) {
    assert(rights.visible !== null, 'only a confined caller has a sight')
    this.visible = rights.visible
    this.#store = store
  }

  /** The state with nothing hidden. Never hand it to a protocol. */
  get whole(): Reads {
    return this.#store.reads
  }

  /** The VRF itself, which a scope inside it shows too. */
  showsVrf(id: number): boolean {
    return this.showsWholeVrf(id) || this.visible.cidrs.has(id)
  }

  showsWholeVrf(id: number): boolean {
    return this.visible.vrfIds.has(id)
  }

  showsPool(id: number): boolean {
    return this.visible.poolIds.has(id)
  }

  showsZone(id: number): boolean {
    return this.visible.zoneIds.has(id)
  }

  showsSpan(vrfId: number, { family, first, last }: Span): boolean {
    return this.rights.allows('view', { vrfId, span: { family, first, last } })
  }

  /** False for the network of what lies outside every network, unless its whole VRF is shown. */
  showsNetwork(network: Network): boolean {
    if (network.isOutside) return this.showsWholeVrf(network.vrfId)
    return this.rights.allows('view', placeOfNetwork(network))
  }

  /** What has ended stays with its network's id, though that network may have shrunk or moved since. */
  showsContent(content: Content): boolean {
    const network = content.networkId === null ? null : this.whole.network(content.networkId)
    const vrfId = network?.vrfId ?? content.vrfId
    const { first, last } = 'last' in content ? content : networkRange(content)
    const span = { family: content.family, first, last }
    return (
      this.showsSpan(vrfId, span) &&
      this.rights.allows('view', placeOfContent(network, vrfId, span))
    )
  }

  showsOccupant(occupant: Occupant): boolean {
    if (occupant.kind === 'gateway') return this.showsNetwork(occupant.network)
    return this.showsContent('allocation' in occupant ? occupant.allocation : occupant.reservation)
  }

  /** The VRF's visible networks in tree order. Does not visit the others. */
  *networks(vrfId: number): Generator<Network> {
    const { whole } = this
    if (this.showsWholeVrf(vrfId)) yield* whole.networksInTreeOrder(vrfId)
    else for (const cidr of this.cidrs(vrfId)) yield* networksWithin(whole, vrfId, cidr)
  }

  /** The outermost scopes inside a VRF, in address order. */
  cidrs(vrfId: number): readonly Cidr[] {
    return this.visible.cidrs.get(vrfId) ?? []
  }

  /** Those of `cidrs` that share an address with the span. */
  cidrsIn(vrfId: number, span: Span): Iterable<Cidr> {
    return cidrsOverlapping(this.visible, vrfId, span)
  }

  /** The visible VRFs, in id order. */
  vrfIds(): number[] {
    return [...new Set([...this.visible.vrfIds, ...this.visible.cidrs.keys()])].sort(
      (a, b) => a - b,
    )
  }

  /** Of the visible networks of all VRFs. */
  readonly networkIds: () => readonly number[] = this.untilNextEntry(() =>
    this.vrfIds().flatMap(vrfId => Array.from(this.networks(vrfId), ({ id }) => id)),
  )

  /** The visible networks of all VRFs in tree order; null if an index finds some of them faster than a pass does. */
  readonly fewNetworks: () => readonly Network[] | null = this.untilNextEntry(() => {
    const networks: Network[] = []
    for (const vrfId of this.vrfIds())
      for (const network of this.networks(vrfId))
        if (networks.push(network) > FEW_NETWORKS_MAX) return null
    return networks
  })

  /** Like `untilNextEntry`, for each key. */
  eachUntilNextEntry<Key, Value>(compute: (key: Key) => Value): (key: Key) => Value {
    const kept = this.untilNextEntry(() => new Map<Key, Value>())
    return key => {
      if (!kept().has(key)) kept().set(key, compute(key))
      return kept().get(key) as Value
    }
  }

  /** Computes a value when it is first asked for, and again once the state has changed. */
  untilNextEntry<Value>(compute: () => Value): () => Value {
    let kept: { readonly index: number; readonly value: Value } | null = null
    return () => {
      const index = this.#store.appliedIndex()
      if (kept?.index !== index) kept = { index, value: compute() }
      return kept.value
    }
  }
}

export function* networksWithin(reads: Reads, vrfId: number, cidr: Cidr): Generator<Network> {
  const { exact, inside } = reads.surroundings(vrfId, cidr, Number.POSITIVE_INFINITY)
  if (exact !== null) yield exact
  for (const child of inside) yield* networksWithin(reads, vrfId, child)
}

/** Stands for a read that nobody has scoped. The function throws Refused not-permitted. */
export function closed({ rights: { userId } }: Visibility): () => never {
  return () => {
    throw new Refused({ code: 'not-permitted', permission: 'read', userId })
  }
}

/** A read about one network, which gives `none` if the network is hidden, as it does if there is none. */
export function ifShown<Rest extends unknown[], Value>(
  visibility: Visibility,
  read: (networkId: number, ...rest: Rest) => Value,
  none: NoInfer<Value>,
): (networkId: number, ...rest: Rest) => Value {
  return (networkId, ...rest) => {
    const network = visibility.whole.network(networkId)
    return network !== null && visibility.showsNetwork(network) ? read(networkId, ...rest) : none
  }
}

/** For a group of reads that is mostly not for confined callers: using any other member throws. */
export function closedBut<Group extends object>(
  visibility: Visibility,
  open: Partial<NoInfer<Group>>,
): Group {
  const get = (_: object, name: string | symbol) =>
    Object.hasOwn(open, name) ? open[name as keyof Group] : closed(visibility)()
  return new Proxy({}, { get }) as Group
}
