// Draws the values of random commands from a small world, mostly at or beside what exists, so that things collide.
// The world has 64 addresses of each family, and a few names. The IPv4 addresses lie in a /24 that can be a region.
import {
  type Address,
  type Allocation,
  addressBits,
  type Cidr,
  type Command,
  type Family,
  formatAddress,
  formatCidr,
  MODEL_VERSION,
  type Network,
  networkRange,
  parseCidr,
  type Range,
  type Reservation,
  rangeContains,
  type User,
} from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import { HOUR_MS } from '../world.js'

/** One generator for each of these types of command. */
export type Generators<Types extends Command['type'] = Command['type']> = {
  readonly [Type in Types]: (draw: Draw) => Omit<Command<Type>, 'type'>
}

export const FIRST_PAGE = { afterId: 0, limit: 200 }
const worlds = { 4: cidrOf('10.1.0.0/26'), 6: cidrOf('2001:db8::/122') }
/** Regions, what lies around the world, link-local addresses, and the ends of the address range. */
const rareCidrs = {
  4: ['10.1.0.0/24', '10.1.0.0/24', '10.1.1.0/24', '10.1.0.0/23', '255.255.255.252/30'].map(cidrOf),
  6: ['2001:db8::/120', '2001:db8::/64', 'fe80::/126', 'fe80::/64', '::/0'].map(cidrOf),
}

/** The share of requests that may have values which their rule should refuse, and the share of such values in them. */
const [CARELESS_RATE, WRONG_RATE] = [0.15, 0.3]

/** For one request, as it remembers what it has read. */
export class Draw {
  /** How often something had to be named of which there is none. */
  #misses = 0
  #allocations: readonly Allocation[] | null = null

  /**
   * @param nowMs the cluster's time
   * @param ipv6Rate the share of new addresses that are IPv6
   */
  constructor(
    readonly random: () => number,
    readonly reads: Reads,
    readonly nowMs: number,
    private readonly ipv6Rate = 0.2,
    private readonly isCareless = random() < CARELESS_RATE,
  ) {}

  chance(rate: number): boolean {
    return this.random() < rate
  }

  /** Both ends included. */
  integer(min: number, max: number): number {
    return min + Math.floor(this.random() * (max - min + 1))
  }

  pick<Item>(items: readonly Item[]): Item | undefined {
    return items[this.integer(0, items.length - 1)]
  }

  /** Like `pick`, but often the last item: stories continue where they left off. */
  existing<Item>(items: readonly Item[]): Item | undefined {
    if (items.length === 0) this.miss()
    return this.chance(0.3) ? items.at(-1) : this.pick(items)
  }

  /** Notes that what is being drawn lacks something that it needs. */
  miss(): void {
    this.#misses += 1
  }

  /** Mostly draws again if the value names something of which there is none, as that only ever earns one refusal. */
  sensible<Value>(make: () => Value): Value {
    const before = this.#misses
    let value = make()
    while (this.#misses > before && this.chance(0.95)) {
      this.#misses = before
      value = make()
    }
    this.#misses = before
    return value
  }

  oneOf<const Items extends readonly unknown[]>(...items: Items): Items[number] {
    return this.pick(items)
  }

  list<Item>(min: number, max: number, make: (index: number) => Item): Item[] {
    return Array.from({ length: this.integer(min, max) }, (_, index) => make(index))
  }

  /** Each of the fields, or not. */
  some<const Fields extends object>(fields: Fields, rate = 0.4): Partial<Fields> {
    const kept = Object.entries(fields).filter(() => this.chance(rate))
    return Object.fromEntries(kept) as Partial<Fields>
  }

  /** Whether the cluster has ranges and what came with them. */
  hasModel(): boolean {
    return (this.reads.cluster()?.commandVersion ?? 1) >= MODEL_VERSION
  }

  /** Like `some`, for the fields that came with ranges. Whether there is anything to name is of no concern. */
  newer<const Fields extends object>(make: () => Fields, rate: number): Partial<Fields> {
    const before = this.#misses
    const fields = this.hasModel() ? this.some(make(), rate) : {}
    this.#misses = before
    return fields
  }

  rarely<const Wrong, const Usual>(wrong: Wrong, usual: Usual): Wrong | Usual {
    return this.isCareless && this.chance(WRONG_RATE) ? wrong : usual
  }

  /** Of one of the items; now and then of something that may not exist. */
  id(items: readonly { readonly id: number }[]): number {
    return this.rarely(undefined, this.existing(items)?.id) ?? this.oneOf(99, this.integer(1, 9))
  }

  ifRevision(): number | null {
    return this.rarely(1, null)
  }

  target(items: readonly { readonly id: number }[]) {
    return { id: this.id(items), ifRevision: this.ifRevision() }
  }

  name(): string {
    return this.rarely('', this.oneOf('ada', 'bob', 'eve'))
  }

  text(): string | null {
    return this.oneOf(null, null, 'one', 'two')
  }

  tag(): string {
    return this.rarely(
      this.oneOf('=', 'site='),
      this.oneOf('red', 'site=a', 'site=b', 'status=deprecated', 'tenant=a'),
    )
  }

  tags(): string[] {
    return this.chance(0.7) ? [] : this.list(1, 2, () => this.tag())
  }

  uid(): string {
    return `00000000-0000-4000-8000-${String(this.integer(0, 1e12 - 1)).padStart(12, '0')}`
  }

  ttlMs(): number | null {
    return this.rarely(
      -1,
      this.oneOf(null, 1000, HOUR_MS, HOUR_MS, 2 * HOUR_MS, 30 * HOUR_MS, 200 * HOUR_MS),
    )
  }

  expiresMs(): number | null {
    const ttlMs = this.ttlMs()
    return ttlMs === null ? null : this.nowMs + ttlMs
  }

  /** A limit for what a leader's job deletes. */
  beforeMs(): number {
    return this.nowMs - this.oneOf(0, HOUR_MS, 100 * HOUR_MS)
  }

  rowsMax(): number {
    return this.rarely(0, this.oneOf(1, 2, 1000, 1000))
  }

  vrf(): string {
    return this.chance(0.6) ? 'default' : this.rarely('none', this.anyVrf())
  }

  anyVrf(): string {
    return this.pick(this.reads.vrfs())?.name ?? 'default'
  }

  users(): readonly User[] {
    return this.reads.identities().users()
  }

  /** The one that was changed last comes last. */
  networks(): readonly Network[] {
    const networks = this.reads.vrfs().flatMap(({ id }) => [...this.reads.networksInTreeOrder(id)])
    return networks.sort((a, b) => a.revision - b.revision)
  }

  regions(): readonly Network[] {
    return [...this.reads.regions.regions()]
  }

  /** Live and ended ones. */
  allocations(): readonly Allocation[] {
    this.#allocations ??= this.reads.allocationPage({ networkId: null, ended: true }, FIRST_PAGE)
    return this.#allocations
  }

  liveAllocations(): readonly Allocation[] {
    return this.allocations().filter(({ status }) => status === 'allocated')
  }

  reservations(): readonly Reservation[] {
    return this.reads.activeReservations(FIRST_PAGE)
  }

  ranges(): readonly Range[] {
    return this.reads.rows.ranges.all()
  }

  /** The hidden networks that hold something. */
  outsideNetworks(): readonly Network[] {
    return this.reads.vrfs().flatMap(({ id }) => this.reads.plan.outsideNetworks(id))
  }

  /**
   * A network that exists, if there is one; often one inside a block, whose addresses then have two owners, or
   * one with ranges.
   */
  network(): Cidr & { readonly id: number } {
    const [networks, blocks] = [this.networks(), this.chance(0.4) ? this.#blocks() : []]
    const inBlocks = networks.filter(network =>
      blocks.some(block => rangeContains(networkRange(block), networkRange(network))),
    )
    const ranges = this.chance(0.3) ? this.ranges() : []
    const withRanges = networks.filter(({ id }) => ranges.some(range => range.networkId === id))
    const network = this.pick([...inBlocks, ...withRanges]) ?? this.existing(networks)
    const wrongId = () => this.pick(this.outsideNetworks())?.id ?? 99
    return this.rarely(undefined, network) ?? { ...this.#world(), id: wrongId() }
  }

  /** The length of a part of the CIDR; now and then of all of it, or of more. */
  lengthIn({ family, prefixLength }: Cidr): number {
    const shortest = Math.max(prefixLength, this.chance(0.8) ? worlds[family].prefixLength : 0)
    return Math.min(
      addressBits(family),
      shortest + this.rarely(-1, this.oneOf(0, 1, 2, 2, 2, 3, 3)),
    )
  }

  /** The CIDR itself, one around it, one inside it, or one beside it. */
  near(cidr: Cidr): Cidr {
    const around = cidrAt(cidr, cidr.prefixLength - this.oneOf(1, 1, 2))
    const inside = (outer: Cidr, prefixLength: number) =>
      cidrAt({ ...outer, first: this.valueIn(outer) }, prefixLength)
    const part = inside(cidr, this.lengthIn(cidr))
    return this.oneOf(cidr, around, around, part, part, inside(around, cidr.prefixLength))
  }

  cidr(): string {
    return this.rarely('10.1.0.1/33', formatCidr(this.#cidr()))
  }

  ipIn(cidr: Cidr): string {
    return formatAddress(cidr.family, this.valueIn(cidr))
  }

  ip(): string {
    return this.rarely('10.1.0', this.ipIn(this.chance(0.8) ? this.network() : this.#cidr()))
  }

  /** In a network, or beside one, or anywhere in the world. */
  anywhere(): Address {
    const network = this.pick(this.networks())
    const around = network && cidrAt(network, network.prefixLength - 1)
    const cidr = this.oneOf(around, around, this.#cidr()) ?? this.#world()
    return { family: cidr.family, value: this.valueIn(cidr) }
  }

  /** One of the CIDR's first 64 addresses, or its last. */
  valueIn(cidr: Cidr): bigint {
    const { first, last } = networkRange(cidr)
    const offset = BigInt(this.integer(0, this.oneOf(3, 63, 63)))
    return this.chance(0.05) ? last : first + (offset % (last - first + 1n))
  }

  #world(): Cidr {
    return worlds[this.#family()]
  }

  #family(): Family {
    return this.chance(this.ipv6Rate) ? 6 : 4
  }

  #cidr(): Cidr {
    if (this.chance(0.05)) return this.oneOf(...rareCidrs[this.#family()])
    const block = this.chance(0.6) ? this.pick(this.#blocks()) : undefined
    if (block !== undefined) return this.chance(0.6) ? block : this.near(block)
    const adoptable = this.chance(0.35) ? this.pick(this.#adoptable()) : undefined
    if (adoptable !== undefined) {
      const prefixLength = addressBits(adoptable.family) - this.oneOf(0, 2, 3, 3, 4, 5)
      return cidrAt({ ...adoptable, prefixLength }, prefixLength)
    }
    const known = this.pick<Cidr>(this.chance(0.8) ? this.networks() : this.reservations())
    if (known !== undefined && this.chance(0.85)) return this.near(known)
    const world = this.#world()
    return cidrAt(
      { ...world, first: this.valueIn(world) },
      world.prefixLength + this.oneOf(0, 0, 0, 1, 2),
    )
  }

  /** Ranges, and addresses outside every network. */
  #adoptable(): readonly (Range | Allocation)[] {
    const ids = this.outsideNetworks().map(({ id }) => id)
    const outside = this.liveAllocations().filter(({ networkId }) => ids.includes(networkId))
    return [...this.ranges(), ...outside]
  }

  #blocks(): readonly Cidr[] {
    const taken = this.allocations().filter(
      one => one.status === 'allocated' || one.heldUntilMs !== null,
    )
    return taken.flatMap(({ family, first, prefixLength }) =>
      prefixLength === null ? [] : [{ family, first, prefixLength }],
    )
  }
}

/** The CIDR of that length, or of the nearest possible one, that contains the first address. */
export function cidrAt({ family, first }: Cidr, length: number): Cidr {
  const prefixLength = Math.max(0, length)
  const hostBits = BigInt(addressBits(family) - prefixLength)
  return { family, first: (first >> hostBits) << hostBits, prefixLength }
}

function cidrOf(text: string): Cidr {
  const cidr = parseCidr(text)
  if ('reason' in cidr) throw new Error(`${text} ${cidr.reason.text}`)
  return cidr
}
