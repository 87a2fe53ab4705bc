// The subnets and hosts of one DHCP server. A reader says what each of them gets; this decides what the scopes will
// have, and lists every difference. Rows come last, since a later statement may change what a subnet gets.
import { isIPv4 } from 'node:net'
import { formatIpv4, parseIpv4 } from '../../../ledger/index.js'
import { readAddress } from '../../cells/address-cell.js'
import { cidrOf, contains } from '../../cells/cidr-cell.js'
import { excerptOf } from '../../cells/field-limits.js'
import { type Clause, clause } from '../../clauses/clause.js'
import { DHCP_RULE_STEPS_MAX, DHCP_SETTINGS_MAX } from '../../limits.js'
import { NameList } from '../../name-list.js'
import { tooLarge } from '../../refusal.js'
import type { RowEmitter } from '../../row-emitter.js'
import type { Fields } from '../../rows.js'
import { addScope, type RawRange, type Scope } from '../scopes.js'
import { carrySubnet } from './carry-subnet.js'
import { anyOf, type Condition } from './conditions.js'
import { settingsOfScope } from './differences.js'
import { Guests, identityOf } from './guests.js'
import { type Lose, Losses } from './losses.js'
import { type Effort, NormalForm } from './normal-form.js'
import { hexOfAddress } from './option-values.js'
import { addressesOf } from './pool-addresses.js'
import {
  isDenial,
  type Setting,
  type Settings,
  type Source,
  settingsOf,
  spreadCountOf,
  winnerOf,
} from './settings.js'
import { type FileHost, type Home, StaticAddresses } from './static-addresses.js'
import { carryWires, type Entrance } from './wires.js'

export type FilePool = {
  readonly ranges: readonly RawRange[]
  readonly settings: readonly Setting[]
}
/** Each list of settings is complete, with the weakest first. */
export type Subnet = {
  readonly scope: Scope
  readonly source: Source
  settings(): readonly Setting[]
  /** In the order in which the old server tries them. */
  pools?(): readonly FilePool[]
  /** It has no statements of its own. Without clients, it only tells the server of a wire. */
  readonly isBare?: boolean
  /** The statement that puts it on a wire with others; the same object for all of them. */
  readonly wire?: Source | undefined
  readonly entrances?: readonly Entrance[]
  /** Those of the hosts without an address that hold in it, the weakest first. By default all do. */
  readonly realms?: readonly unknown[]
}
export type Host<Of = Subnet> = FileHost & {
  /** @param subnet null if it has no address in any: then only what sets it apart */
  settings(subnet: Of | null): readonly Setting[]
}
/** The hosts that are no static address of a subnet, and who is known through them. */
type Others = { readonly guests: Guests; readonly known: Condition; readonly declared: Condition }

const realmsOf = ({ realms = [undefined] }: Subnet) => realms
const lacksMac = ({ mac }: FileHost) => mac === null
const MASK = 1
/** Picking out a setting or comparing a range takes this share of the time for reading a setting. */
export const COMPARISON_SHARE = 1 / 16
/** A setting of a subnet or pool is also turned into rules and losses, which takes several times as long as a host's. */
const SCOPE_WEIGHT = 5

export class Site<Of extends Subnet = Subnet> {
  readonly losses = new Losses()
  /** The names of the statements that concern no DHCP client. */
  readonly ignored = new NameList('row-server-statements')
  readonly #subnets = new Map<string, Of>()
  readonly #prefixLengths = new Set<number>()
  readonly #hosts: Host<Of>[] = []
  readonly #statics = new StaticAddresses()
  readonly #carried = new Map<Of, Partial<Scope>>()
  readonly #waiting: (() => void)[] = []
  readonly #effort: Effort = { steps: DHCP_RULE_STEPS_MAX }
  #settingsRead = 0

  constructor(readonly rows: RowEmitter) {}

  /** Keeps other rows in their order among those of the subnets. */
  later(emit: () => void): void {
    this.#waiting.push(emit)
  }

  addSubnet(subnet: Of): void {
    const { scope, source } = subnet
    const cidr = cidrOf(`${scope.address}/${scope.mask}`)
    if (cidr === null || this.#subnets.has(cidr)) {
      const effect = clause(cidr === null ? 'row-bad-network' : 'row-loss-some')
      this.losses.within(cidr)(source, { effect, parts: ['any'] }, 'some')
    } else if (isIPv4(scope.address)) {
      this.#subnets.set(cidr, subnet)
      this.#prefixLengths.add(Number(cidr.split('/')[1]))
    }
    this.later(() => addScope({ ...scope, ...this.#carried.get(subnet) }, this.rows))
  }

  /** The smallest that has the address. */
  subnetAt(ip: string | null): Of | null {
    if (ip === null || !isIPv4(ip)) return null
    for (const length of [...this.#prefixLengths].sort((one, other) => other - one)) {
      const subnet = this.#subnets.get(`${endsOf(`${ip}/${length}`).first}/${length}`)
      if (subnet !== undefined) return subnet
    }
    return null
  }

  addHost(host: Host<Of>): void {
    if (!host.ip?.includes(':')) this.#hosts.push(host)
  }

  /** Of an address, or of a name in the ledger. */
  readonly addresses = (word: string): readonly string[] | Clause => {
    const ip = readAddress(word)
    if (ip !== null || !/^[\w.-]+$/.test(word) || !/[a-z]/i.test(word))
      return ip !== null && isIPv4(ip) ? [ip] : clause('row-bad-address')
    const found = this.rows.addressesOf(word)
    return found.length > 0 ? found : clause('row-loss-unknown-name', { name: excerptOf(word) })
  }

  /** Each subnet, pool and host reads all that it inherits. @throws FileRefused */
  spend(settingCount: number): void {
    this.#settingsRead += settingCount
    if (this.#settingsRead > DHCP_SETTINGS_MAX)
      throw tooLarge(
        `gives its subnets, pools and hosts more than ${DHCP_SETTINGS_MAX} settings in all, if those of subnets and pools count ${SCOPE_WEIGHT} times`,
      )
  }

  finish(): void {
    const hostsOf = Map.groupBy(this.#hosts, host => this.subnetAt(host.ip))
    this.#refuseEarly(hostsOf)
    const homeless = hostsOf.get(null) ?? []
    const realms = new Set([...this.#subnets.values()].flatMap(realmsOf))
    const isGuest = ({ ip, realm }: FileHost) => ip === null && realms.has(realm)
    const guests = new Guests(
      homeless.filter(isGuest).map(host => {
        const settings = host.settings(null)
        this.spend(settings.length)
        return { host, settings }
      }),
      new Set(this.#hosts.flatMap(({ ip, mac }) => (ip === null ? [] : mac))),
    )
    const known = anyOf([...homeless, ...this.#hosts.filter(lacksMac)].map(identityOf))
    const members = new Map(
      [...this.#subnets].map(([cidr, subnet]) => {
        const { wire, entrances = [], isBare = false, scope } = subnet
        const isIdle = isBare && !hostsOf.has(subnet) && scope.ranges.length === 0
        return [subnet, { cidr, wire, entrances, isIdle, subnet }]
      }),
    )
    const memberAt = (ip: string) => members.get(this.subnetAt(ip) as Of)
    const wireFields = carryWires([...members.values()], memberAt, this.losses)
    for (const wire of Map.groupBy(members.values(), one => one.wire ?? one).values()) {
      const declared = anyOf([
        guests.identityIn([...new Set(wire.flatMap(({ subnet }) => realmsOf(subnet)))]),
        ...wire.flatMap(
          ({ subnet }) => hostsOf.get(subnet)?.filter(lacksMac).map(identityOf) ?? [],
        ),
      ])
      for (const { cidr, subnet, isIdle } of wire) {
        const ranges = subnet.scope.ranges.flatMap(range => this.#usablePart(range, cidr))
        const hosts = hostsOf.get(subnet) ?? []
        const { gateway, fields } = this.#carry(
          { cidr, subnet, hosts, isIdle },
          { guests, known, declared },
        )
        const customFields = isIdle ? {} : { ...fields, ...wireFields.get(cidr) }
        this.#carried.set(subnet, { ranges, gateway, customFields })
      }
    }
    for (const host of homeless) if (!isGuest(host)) this.#loseHomeless(host)
    for (const { host, settings } of guests.leftOver)
      this.#loseHomeless({ ...host, settings: () => settings })
    for (const emit of this.#waiting)
      for (const row of this.rows.collect(emit)) this.rows.emit(this.#statics.complete(row))
    const networks = [...this.#subnets.keys()]
    const withClients = [...members.values()].filter(one => !one.isIdle).map(({ cidr }) => cidr)
    this.rows.dhcp = { networks, losses: this.losses.list(withClients) }
    if (this.rows.count > 0) this.rows.notes.push(...this.ignored.notes)
  }

  /** Reading the settings takes minutes, but counting those that subnets, pools and hosts inherit is quick. */
  #refuseEarly(hostsOf: ReadonlyMap<Of | null, readonly Host<Of>[]>): void {
    const before = this.#settingsRead
    for (const subnet of this.#subnets.values()) {
      this.spend((SCOPE_WEIGHT + (hostsOf.get(subnet)?.length ?? 0)) * subnet.settings().length)
      for (const { settings } of subnet.pools?.() ?? []) this.spend(SCOPE_WEIGHT * settings.length)
    }
    this.#settingsRead = before
  }

  #loseHomeless(host: Host<Of>): void {
    const home: Home = {
      ...{ gateway: null, customFields: {}, settings: new Map(), cidr: null, pinned: new Set() },
      lose: this.losses.within(host.ip !== null && isIPv4(host.ip) ? `${host.ip}/32` : null),
      isUsable: () => true,
      ofHost: settings => ({ settings, fields: {} }),
    }
    this.#carryHost(host, null, home)
  }

  #carry(
    {
      cidr,
      subnet,
      hosts,
      isIdle,
    }: { cidr: string; subnet: Of; hosts: Host<Of>[]; isIdle: boolean },
    { guests, known, declared }: Others,
  ): { gateway: string | null; fields: Fields } {
    const { mask, unusable } = endsOf(cidr)
    const isUsable = (ip: string) => contains(cidr, ip) && !unusable.includes(ip)
    const lose: Lose = isIdle ? () => {} : this.#loseOnce(cidr, guests)
    const ofGuests = guests.settingsIn(realmsOf(subnet))
    const read = (list: readonly Setting[], weight?: number) =>
      this.#read([...list, ...ofGuests], mask, weight)
    const filePools = subnet.pools?.() ?? []
    const ofPools = filePools.map(pool => read(pool.settings, SCOPE_WEIGHT))
    const settings = settingsOfScope(
      read(subnet.settings(), SCOPE_WEIGHT),
      ofPools,
      hosts.length > 0,
    )

    const { pools, pins } = addressesOf(
      { cidr, unusable, exclusions: subnet.scope.exclusions, settings },
      filePools.map(({ ranges }, at) => ({ ranges, settings: ofPools[at] as Settings })),
      hosts.map(host => ({ host, settings: () => read(host.settings(subnet)) })),
    )
    const statics = hosts.filter(host => !lacksMac(host))
    const denialsOf = (host: Host<Of>) => {
      const all = host.settings(subnet)
      this.spend(all.length * COMPARISON_SHARE)
      return { host, denials: settingsOf(all.filter(({ key }) => isDenial(key))) }
    }
    const form = new NormalForm({ known, declared, static: false }, this.#effort)
    const { isPartial } = this.losses
    const carried = carrySubnet(
      { settings, pools, pins, statics: statics.map(denialsOf), form, isPartial },
      { source: subnet.source, lose, isUsable },
    )
    const home = { ...carried, cidr, isUsable, lose }
    for (const host of hosts) this.#carryHost(host, subnet, home, mask)
    this.#markAsRead(carried.settings, carried.customFields)
    for (const { source } of carried.granted) this.rows.irrelevant(source.statement)
    return { gateway: carried.gateway, fields: { ...carried.customFields, ...carried.ruleFields } }
  }

  /** What is listed for the network is not listed again for each of its hosts. */
  #loseOnce(cidr: string, guests: Guests): Lose {
    const [lose, told] = [this.losses.within(cidr), new Set<string>()]
    return (from, harm, who) => {
      if (guests.lose(from, harm, this.losses.within(null))) return
      const key = `${from.row} ${from.statement} ${harm.effect.text} ${harm.parts}`
      if (typeof who !== 'object') told.add(key)
      if (typeof who !== 'object' || !told.has(key)) lose(from, harm, who)
    }
  }

  /** @param mask the subnet's, which every client gets anyway */
  #read(list: readonly Setting[], mask?: string, weight = 1): Settings {
    this.spend(weight * spreadCountOf(list))
    const settings = settingsOf(list)
    if (settings.get(MASK)?.every(({ value }) => value === mask)) settings.delete(MASK)
    return settings
  }

  #carryHost(host: Host<Of>, subnet: Of | null, home: Home, mask?: string): void {
    const settings = () => this.#read(host.settings(subnet), mask)
    const fields = this.#statics.add(host, settings, home)
    if (Object.keys(fields).some(name => name.includes('_option_')))
      this.#markAsRead(settings(), fields)
  }

  /** The addresses in options are kept, though as bytes. */
  #markAsRead(settings: Settings, fields: Fields): void {
    for (const [key, chain] of settings)
      if (`dhcp_option_${key}` in fields)
        this.rows.irrelevant(winnerOf(chain)?.source.statement ?? '')
  }

  #usablePart(range: RawRange, cidr: string): RawRange[] {
    const { first, last } = range
    const lose = (effect: Clause) =>
      this.losses.within(cidr)(
        { row: null, statement: `range ${first}-${last}` },
        { effect, parts: ['address'] },
        'some',
      )
    if (!isIPv4(first) || !isIPv4(last) || parseIpv4(first) > parseIpv4(last)) {
      lose(clause('row-loss-value'))
      return [range]
    }
    const { unusable } = endsOf(cidr)
    for (const ip of unusable.filter(end => end === first || end === last)) {
      lose(clause('row-loss-range-end', { ip }))
      this.rows.irrelevant(ip)
    }
    const from = parseIpv4(first) + Number(first === unusable[0])
    const to = parseIpv4(last) - Number(last === unusable[1])
    return from > to ? [] : [{ ...range, first: formatIpv4(from), last: formatIpv4(to) }]
  }
}

type Ends = {
  readonly first: string
  readonly last: string
  /** In hex. */
  readonly mask: string
  readonly unusable: readonly string[]
}

/** @param cidr IPv4; it may have host bits */
export function endsOf(cidr: string): Ends {
  const [ip = '', length] = cidr.split('/')
  const size = 2 ** (32 - Number(length))
  const start = parseIpv4(ip) - (parseIpv4(ip) % size)
  const [first, last] = [formatIpv4(start), formatIpv4(start + size - 1)]
  const mask = hexOfAddress(formatIpv4(2 ** 32 - size))
  return { first, last, mask, unusable: size > 2 ? [first, last] : [] }
}
