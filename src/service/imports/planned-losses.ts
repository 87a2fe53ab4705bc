// What only the plan knows of a DHCP server's file: where it serves, and what of it yields to the state here.
import {
  clause,
  english,
  type PackedDhcp,
  type PlanParts,
  type readInProcess,
  type ShownRow,
  unpackList,
  unpackRows,
} from '../../import/index.js'
import {
  type CustomFields,
  dhcpOf,
  fieldsOfScope,
  formatAddress,
  formatCidr,
  isDhcpField,
  type Network,
  parseIpv4,
  RANGES_MAX,
  type RangeLookup,
} from '../../ledger/index.js'
import { IMPORTED_TAG } from '../../lib/index.js'
import type { View } from '../view.js'
import { ImportState } from './import-state.js'
import { Ipv4Places } from './ipv4-places.js'
import { isServable, type ListedLoss, lossOfRow, whyNotApplied } from './row-losses.js'
import { SentNames } from './sent-names.js'

/** A subnet with settings, the first address of a range, or a host's address. */
export type Served = readonly [what: 'subnet' | 'range' | 'host', place: string]
export type DhcpPlan = {
  readonly rows: Awaited<ReturnType<typeof readInProcess>>['rows']
  readonly read: PackedDhcp
  readonly parts: PlanParts
  readonly vrf: string
}
type Place = Pick<ShownRow, 'row' | 'sheet'>
type Subnet = {
  readonly cidr: string
  readonly gateway: string | null
  readonly customFields: CustomFields
}

const keyOf = ({ sheet, row }: Place, value: string): string => `${sheet} ${row} ${value}`

export class PlannedLosses {
  readonly served: Served[] = []
  readonly losses: ListedLoss[] = []
  readonly #subnets: ReadonlySet<string>
  readonly #state: ImportState
  readonly #names: SentNames
  /** The rows that clients would miss, by `keyOf`. */
  readonly #missed = new Map<string, ListedLoss[]>()

  readonly #ranges: { readonly first: number; readonly last: number }[] = []
  /** The file's subnets that exist here. */
  readonly #known: (Place & { readonly network: Network })[] = []

  constructor(
    view: View,
    private readonly plan: DhcpPlan,
  ) {
    this.#state = new ImportState(view)
    this.#names = new SentNames(this.#state, plan.vrf)
    this.#subnets = new Set(plan.read.networks.flatMap(({ text }) => unpackList<string>(text)))
  }

  /** Yields so that other work can run. */
  *find(): Generator<void> {
    yield* this.#readPlan()
    yield* this.#readFile()
    yield* this.#findOtherRanges()
    const subnets = new Ipv4Places([...this.#subnets])
    for (const loss of [...this.#missed.values(), yield* this.#names.losses()].flat()) {
      const [place = ''] = loss.networks ?? []
      const around = place.endsWith('/32') ? subnets.overlapping(place) : []
      this.losses.push(around.length === 0 ? loss : { ...loss, networks: around })
      yield
    }
  }

  *#readPlan(): Generator<void> {
    const { parts } = this.plan
    for (const part of parts.counts.keys())
      for (const row of unpackRows(parts.part(part).rows)) {
        yield
        this.#names.notePlanned(row)
        const why = whyNotApplied(row)
        if (why.length === 0 || !isServable(row)) continue
        const key = keyOf(row, row.value)
        const losses = this.#missed.get(key) ?? []
        losses.push(lossOfRow(row, why))
        this.#missed.set(key, losses)
      }
  }

  *#readFile(): Generator<void> {
    for (const [, row] of this.plan.rows.all()) {
      yield
      if (!('item' in row)) {
        // The reader lists what it has skipped itself.
        const losses = this.#missed.get(keyOf(row, row.value)) ?? []
        const at = losses.findLastIndex(({ why = [] }) => english(why) === english(row.reason))
        if (at >= 0) losses.splice(at, 1)
        continue
      }
      const { item } = row
      if (item.type === 'network') this.#compareSubnet(row, item)
      else if (item.type === 'range' || item.type === 'named-range')
        this.#addRange(item.first, item.last)
      else if (item.type === 'address') {
        const { hostname: name, mac, ip, tags, expiresMs } = item
        if (expiresMs === null && mac === null && tags.includes(IMPORTED_TAG))
          this.#addRange(ip, ip)
        else if (expiresMs === null) this.served.push(['host', ip])
        if (expiresMs === null && mac !== null) this.#names.noteHost(row, item)
        const losses = this.#missed.get(keyOf(row, ip)) ?? []
        // Of several hosts with one address on one line, the last ones are refused.
        const first = losses.shift()
        if (first !== undefined) losses.push({ ...first, hosts: [{ name, mac, ip }] })
      }
    }
  }

  #addRange(first: string, last: string): void {
    if (first.includes(':')) return
    this.served.push(['range', first])
    this.#ranges.push({ first: parseIpv4(first), last: parseIpv4(last) })
  }

  /** A pool that was taken out of the file is still here from its earlier import. */
  *#findOtherRanges(): Generator<void> {
    this.#ranges.sort((a, b) => a.first - b.first)
    for (const { network, ...place } of this.#known) {
      const { plan } = this.#state.view.reads
      const named = plan
        .rangesOf(network.id)
        .filter(
          ({ id, tags }) => tags.includes(IMPORTED_TAG) || dhcpOf(network)?.rangeIds.includes(id),
        )
      for (const { first, last } of [
        ...named,
        ...plan.imported(network.id, 'scopes', RANGES_MAX),
      ]) {
        yield
        let uncovered = Number(first)
        for (const range of this.#ranges)
          if (range.first <= uncovered && uncovered <= range.last) uncovered = range.last + 1
        if (uncovered > last) continue
        const why = clause('row-other-range', {
          range: `${formatAddress(4, first)}-${formatAddress(4, last)}`,
        })
        const loss = lossOfRow({ ...place, type: 'network', value: formatCidr(network) }, [why])
        this.losses.push({ ...loss, parts: ['address'] })
      }
    }
  }

  /** A row says nothing of what is only here. */
  #compareSubnet({ row, sheet }: Place, { cidr, gateway, customFields }: Subnet): void {
    if (!this.#subnets.has(cidr) || !Object.keys(customFields).some(name => isDhcpField(name)))
      return
    this.served.push(['subnet', cidr])
    this.#names.noteSubnet(cidr, customFields)
    const { exact, inside } = this.#state.surroundings(this.plan.vrf, cidr)
    if (exact !== null) this.#known.push({ row, sheet, network: exact })
    const inFile: CustomFields = { ...customFields, ...(gateway !== null && { gateway }) }
    const onlyHere = (exact === null ? [] : settingsOf(exact, this.#state.view.reads.plan))
      .filter(([field]) => !Object.hasOwn(inFile, field))
      .map(([field, stored]) => clause('row-empty-in-file', { field, stored: String(stored) }))
    const smaller = inside.map(formatCidr).filter(inner => !this.#subnets.has(inner))
    for (const why of [
      ...onlyHere,
      ...smaller.map(cidr => clause('row-smaller-network', { cidr })),
    ])
      this.losses.push(lossOfRow({ row, sheet, type: 'network', value: cidr }, [why]))
  }
}

/** Those that are, or would be, in its clients' answers. */
function settingsOf(network: Network, ranges: RangeLookup): [string, unknown][] {
  const scope = dhcpOf(network)
  const { gateway = null, customFields = {} } = network.subnet ?? {}
  const fields = Object.entries(
    scope === null ? customFields : fieldsOfScope(scope, ranges),
  ).filter(([name]) => isDhcpField(name) && name !== 'dhcp_ping_check')
  return gateway === null ? fields : [['gateway', formatAddress(4, gateway)], ...fields]
}
