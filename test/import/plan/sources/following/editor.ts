// Edits a listing at random, as its authors would. Every listing that it makes is consistent in itself.
import {
  type AddressRow,
  at,
  contains,
  type Format,
  type HostRow,
  hostsOf,
  isUsableIn,
  type Listing,
  type NetworkRow,
  networksOf,
  overlaps,
  type Row,
  type Span,
  sizeOf,
  withoutStrays,
} from './listing.js'

/** The networks lie in one /24, and their rows near their beginning, so that edits often meet. */
const SPACE: Span = { first: 0, last: 255 }
const NETWORK_SIZES = [16, 32, 32, 64]
const NETWORK_SIZE_MAX = 128
const NEAR_ADDRESSES = 12
/** More hosts than one batch of an import takes, in a network of their own. */
export const CROWD: Span = { first: 256, last: 511 }
const CROWD_HOSTS = 130

export class Dice {
  #serial = 0

  constructor(private readonly random: () => number) {}

  chance(share: number): boolean {
    return this.random() < share
  }

  below(count: number): number {
    return Math.floor(this.random() * count)
  }

  pick<Item>(items: readonly Item[]): Item | undefined {
    return items[this.below(items.length)]
  }

  shuffled<Item>(items: readonly Item[]): Item[] {
    const keyed = items.map(item => ({ item, key: this.random() }))
    return keyed.sort((one, other) => one.key - other.key).map(({ item }) => item)
  }

  /** A number that no other thing, name or MAC address of the scenario has. */
  serial(): number {
    return ++this.#serial
  }
}

export class Editor {
  listing: Listing = []
  readonly #commits: Listing[] = []

  constructor(
    private readonly dice: Dice,
    private readonly format: Format,
    private readonly hasGateways: boolean,
  ) {}

  /** The listing for the next run. Most empty addresses are corrected in the listing after it. */
  commit(): Listing {
    const committed = this.listing
    this.#commits.push(committed)
    if (this.dice.chance(0.7))
      this.listing = committed.map(row => (row.kind === 'host' ? { ...row, isBlank: false } : row))
    return committed
  }

  revert(): void {
    this.listing = this.#commits.at(-2 - this.dice.below(2)) ?? this.listing
  }

  /** Takes back what keeps being refused: networks that reach into `space`, and rows at the `taken` addresses. */
  correct(space: Span | null, taken: readonly number[]): void {
    const isWrong = (row: Row): boolean =>
      row.kind === 'network'
        ? space !== null && overlaps(row, space)
        : taken.some(address => contains(row, at(address)))
    this.#replace(this.listing.filter(isWrong), [])
    if (this.listing.length === 0) this.addNetwork()
  }

  addNetwork(): void {
    this.#replace([], [this.#network(this.#anyBlock())])
  }

  dropNetwork(): void {
    if (networksOf(this.listing).length > 1) this.#withNetwork(old => this.#replace([old], []))
  }

  /** The network takes the place of those that it covers afterwards. */
  grow(): void {
    this.#withNetwork(old => {
      const size = 2 * sizeOf(old)
      const span = block(old.first - (old.first % size), size)
      const covered = networksOf(this.listing).filter(one => overlaps(one, span))
      if (size <= NETWORK_SIZE_MAX) this.#replace(covered, [this.#resized(old, span)])
    })
  }

  shrink(): void {
    this.#withHalves((old, lower, upper) =>
      this.#replace([old], [this.#resized(old, this.dice.chance(0.7) ? lower : upper)]),
    )
  }

  split(): void {
    this.#withHalves((old, lower, upper) =>
      this.#replace([old], [this.#resized(old, lower), this.#network(upper)]),
    )
  }

  moveGateway(): void {
    this.#withNetwork(old => {
      const gateway = old.gateway === old.first + 1 ? old.last - 1 : old.first + 1
      if (this.hasGateways) this.#replace([old], [{ ...old, gateway }])
    })
  }

  /** Gives a network another CIDR of the same size. Its rows keep their places in it. */
  renumberNetwork(): void {
    this.#withNetwork(old => {
      const by = this.#anyBlock(sizeOf(old)).first - old.first
      const rows = this.listing.filter(row => contains(old, row))
      const moved = rows.map(row => shifted(row, by))
      this.#replace(rows, moved)
    })
  }

  /** @param address default: one that the listing may or may not have yet */
  add(kind: AddressRow['kind'], address = this.anyAddress()): void {
    this.#replace([], [this.#row(kind, this.dice.serial(), address)])
  }

  drop(): void {
    this.#withRow(old => this.#replace([old], []))
  }

  /** Another host takes a row's place. */
  succeed(): void {
    this.#withRow(old => this.#replace([old], [this.#host(this.dice.serial(), old.first)]))
  }

  convert(): void {
    this.#withRow(old => {
      const kinds = (['host', 'reservation', 'range'] as const).filter(kind => kind !== old.kind)
      this.#replace([old], [this.#row(this.dice.pick(kinds) ?? 'host', old.id, old.first)])
    })
  }

  /** @param address default: one in any of the listing's networks */
  renumber(address = this.anyAddress()): void {
    this.#withRow(old => this.#replace([old], [shifted(old, address - old.first)]))
  }

  resizeRange(): void {
    const old = this.dice.pick(this.listing.filter(row => row.kind === 'range'))
    if (old === undefined) return
    const first = old.first + this.dice.below(7) - 3
    const last = old.last + this.dice.below(7) - 3
    this.#replace([old], [{ ...old, first, last }])
  }

  /** Cuts a range in two, around addresses that the listing then leaves free. */
  cutRange(): void {
    const old = this.dice.pick(this.listing.filter(row => row.kind === 'range'))
    if (old === undefined) return
    const hole = old.first + this.dice.below(sizeOf(old))
    const upper = { ...old, id: this.dice.serial(), first: hole + 1 }
    this.#replace([old], [{ ...old, last: hole - 1 }, upper])
  }

  /** Each of up to `count` hosts and reservations takes the address of the next. */
  rotate(count: number): void {
    const old = this.dice.shuffled(this.#singles()).slice(0, count)
    const next = (index: number): number => (old[(index + 1) % old.length] as Row).first
    const moved = old.map((row, index) => ({ ...row, ...at(next(index)) }))
    this.#replace(old, moved)
  }

  /** Moves all hosts and reservations of a network by one address. */
  shift(network = this.dice.pick(networksOf(this.listing)) as Span): void {
    const old = this.#singles().filter(row => contains(network, row))
    const by = this.dice.chance(0.7) ? 1 : -1
    const moved = old.map(row => shifted(row, by))
    this.#replace(old, moved)
  }

  /** Now and then, the new name is that of another host. */
  rename(): void {
    const isShared = this.format === 'json' && this.dice.chance(0.15)
    const shared = isShared ? this.dice.pick(hostsOf(this.listing))?.hostname : undefined
    this.#editHost({ hostname: shared ?? `host-${this.dice.serial()}` })
  }

  /** Sets, changes or removes one field of a host. */
  editField(): void {
    const { mac, tags, expires_at } = this.#host(0, 0)
    this.#editHost(this.dice.pick([{ mac }, { tags }, { expires_at }]) ?? {})
  }

  blank(): void {
    if (this.format === 'json') this.#editHost({ isBlank: true })
  }

  /** Copies a row of another listing, together with its network. */
  share(listing: Listing): void {
    const row = this.dice.pick(listing)
    const network = networksOf(listing).find(one => row !== undefined && contains(one, row))
    if (row === undefined || network === undefined) return
    this.#replace([], [network])
    if (row !== network) this.#replace([], [row])
  }

  addCrowd(): void {
    const hosts = Array.from({ length: CROWD_HOSTS }, (_, index) =>
      this.#host(this.dice.serial(), CROWD.first + 10 + index),
    )
    this.#replace([], [this.#network(CROWD), ...hosts])
  }

  anyAddress(): number {
    const network = this.dice.pick(networksOf(this.listing)) ?? SPACE
    const count = this.dice.chance(0.8) ? NEAR_ADDRESSES : sizeOf(network) - 2
    return network.first + 1 + this.dice.below(count)
  }

  /** Does nothing if a new row conflicts with the rest. Rows that lose their network are dropped. */
  #replace(old: Listing, fresh: Listing): void {
    const edited = [...this.listing.filter(row => !old.includes(row)), ...fresh]
    const isValid = (row: Row): boolean =>
      this.#isExpressible(row) && !edited.some(other => other !== row && conflicts(row, other))
    const kept = withoutStrays(edited)
    const hasRepeat = new Set(edited).size < edited.length
    if (!hasRepeat && fresh.every(row => isValid(row) && kept.includes(row))) this.listing = kept
  }

  #isExpressible(row: Row): boolean {
    if (row.kind === 'range') return row.first < row.last
    return this.format === 'json' || row.kind !== 'reservation'
  }

  #singles(): Row[] {
    return this.listing.filter(({ kind }) => kind === 'host' || kind === 'reservation')
  }

  #withRow(edit: (row: Row) => void): void {
    const row = this.dice.pick(this.listing.filter(({ kind }) => kind !== 'network'))
    if (row !== undefined) edit(row)
  }

  #withNetwork(edit: (network: NetworkRow) => void): void {
    const network = this.dice.pick(networksOf(this.listing).filter(one => contains(SPACE, one)))
    if (network !== undefined) edit(network)
  }

  #withHalves(edit: (network: NetworkRow, lower: Span, upper: Span) => void): void {
    this.#withNetwork(old => {
      const half = sizeOf(old) / 2
      if (NETWORK_SIZES.includes(half))
        edit(old, block(old.first, half), block(old.first + half, half))
    })
  }

  #editHost(fields: Partial<HostRow>): void {
    const old = this.dice.pick(hostsOf(this.listing))
    if (old !== undefined) this.#replace([old], [{ ...old, ...fields }])
  }

  #anyBlock(size = this.dice.pick(NETWORK_SIZES) as number): Span {
    return block(this.dice.below(sizeOf(SPACE) / size) * size, size)
  }

  #network(span: Span): NetworkRow {
    const gateway = this.hasGateways ? span.first + 1 : null
    return { kind: 'network', id: this.dice.serial(), ...span, gateway }
  }

  #resized(old: NetworkRow, span: Span): NetworkRow {
    const mayKeepGateway = old.gateway !== null && isUsableIn(span, at(old.gateway))
    if (mayKeepGateway && this.dice.chance(0.6)) return { ...old, ...span }
    return { ...this.#network(span), id: old.id }
  }

  #row(kind: AddressRow['kind'], id: number, first: number): Row {
    if (kind === 'host') return this.#host(id, first)
    return { kind, id, first, last: kind === 'range' ? first + 1 + this.dice.below(7) : first }
  }

  #host(id: number, address: number): HostRow {
    const { dice } = this
    const serial = dice.serial()
    const byte = (value: number): string => (value & 255).toString(16).padStart(2, '0')
    const isTable = this.format === 'json'
    const hasMac = !isTable || dice.chance(0.5)
    return {
      kind: 'host',
      id,
      ...at(address),
      hostname: `host-${serial}`,
      mac: hasMac ? `52:54:00:00:${byte(serial >> 8)}:${byte(serial)}` : undefined,
      tags: isTable && dice.chance(0.4) ? [`group-${dice.below(3)}`] : undefined,
      expires_at: isTable && dice.chance(0.25) ? `203${dice.below(3)}-01-01T00:00:00Z` : undefined,
    }
  }
}

function block(first: number, size: number): Span {
  return { first, last: first + size - 1 }
}

function shifted(row: Row, by: number): Row {
  const span = { first: row.first + by, last: row.last + by }
  if (row.kind !== 'network' || row.gateway === null) return { ...row, ...span }
  return { ...row, ...span, gateway: row.gateway + by }
}

/** A host or reservation may lie in a range, where it makes a hole. */
function conflicts(one: Row, other: Row): boolean {
  const layerOf = ({ kind }: Row): string => (kind === 'reservation' ? 'host' : kind)
  const hasSameMac =
    one.kind === 'host' && other.kind === 'host' && one.mac !== undefined && one.mac === other.mac
  return (
    one.id === other.id || hasSameMac || (layerOf(one) === layerOf(other) && overlaps(one, other))
  )
}
