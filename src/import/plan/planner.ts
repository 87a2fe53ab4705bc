// Plans one row at a time, by passing it to the planner of its type. `makePlan` decides the order of the rows.

import { addressFrom } from '../address-from.js'
import { type Clause, clause, isClause } from '../clauses/clause.js'
import type { PackedRows } from '../packed-rows.js'
import {
  type AddressItem,
  emptyAddress,
  emptyNetwork,
  type Item,
  type ItemRow,
  type NetworkItem,
} from '../rows.js'
import { isSiteItem } from '../site-item.js'
import { AddressPlanner } from './addresses/addresses.js'
import { DynamicAddresses } from './addresses/dynamic-addresses.js'
import { HolderPlanner } from './addresses/holders.js'
import { NatPlanner } from './addresses/nat.js'
import { SiteAddresses } from './addresses/site-addresses.js'
import { CataloguePlanner } from './catalogue.js'
import { AddressRecords } from './dns/address-records.js'
import { CLIENT_NAME, ClientNames, type Spot } from './dns/client-names.js'
import { HostNames } from './dns/host-names.js'
import { isOfDhcpServer, LateNetworks } from './dns/late-networks.js'
import { PlannedZones } from './dns/planned-zones.js'
import { ZoneHostPlanner } from './dns/zone-hosts.js'
import { RecordPlanner } from './dns/zone-records.js'
import { ZoneSurplus } from './dns/zone-surplus.js'
import { ZonePlanner } from './dns/zones.js'
import { Labels } from './labels.js'
import { Merger } from './merger.js'
import { adoptionNotes } from './networks/adoption-notes.js'
import { CloudReservations } from './networks/cloud-networks.js'
import { ImpliedNetworks, type PlacedItem } from './networks/implied-networks.js'
import { NetworkFacts } from './networks/network-facts.js'
import { NetworkRows } from './networks/network-rows.js'
import { planNetworkSites } from './networks/network-sites.js'
import { cidrFrom, NetworkPlanner } from './networks/networks.js'
import { PrefixPlanner } from './networks/prefixes.js'
import type { RefusedNetworks } from './networks/refused-networks.js'
import { VrfPlanner } from './networks/vrfs.js'
import { NumberPlan } from './numbers.js'
import { withRequiredFields } from './required-fields.js'
import { SourcePlan } from './sources/source-plan.js'
import type { SourceTerms } from './sources/types.js'
import { spaceToReserve, type VpcPlacement } from './sources/vpc-placement.js'
import { networkStep } from './steps.js'
import type { PlannedRow, PlanningState, PlanOptions } from './types.js'
import { addVerdict, leftOut, plannedRow, refused, type Verdict } from './verdict.js'

function* inTurn(...lists: Iterable<PlannedRow>[]): Generator<PlannedRow> {
  for (const list of lists) yield* list
}

function networkRow({ row, sheet }: ItemRow, cidr: string, verdict: Verdict): PlannedRow {
  return plannedRow(
    { row, sheet, item: { ...emptyNetwork, cidr }, notes: [], cells: null },
    verdict,
  )
}

export class Planner {
  readonly #catalogue: CataloguePlanner
  readonly vrfs: VrfPlanner
  readonly #networks: NetworkPlanner
  readonly #prefixes: PrefixPlanner
  readonly implied: ImpliedNetworks
  readonly #facts: NetworkFacts
  /** For `NetworkFacts.updates`, under the same index. */
  readonly #updates = new Map<number, { readonly cidr: string; readonly verdict: Verdict }>()
  readonly #labels: Labels
  readonly addresses: AddressPlanner
  readonly #networkRows: NetworkRows
  readonly #nat: NatPlanner
  readonly #numbers: NumberPlan
  readonly #holders: HolderPlanner
  readonly #zones: ZonePlanner
  readonly #records: RecordPlanner
  readonly #zoneHosts: ZoneHostPlanner
  readonly #surplus: ZoneSurplus
  readonly #dynamic: DynamicAddresses
  readonly late: LateNetworks
  readonly #site: SiteAddresses
  /** Set by `beginSource`. */
  source: SourcePlan | null = null

  constructor(
    readonly rows: PackedRows,
    readonly state: PlanningState,
    readonly options: PlanOptions,
    refusedNetworks: RefusedNetworks,
    siteNames: Set<string>,
  ) {
    const merger = new Merger(state, options.existing)
    this.#catalogue = new CataloguePlanner(merger)
    this.vrfs = new VrfPlanner(state, merger, options.vrf)
    this.#holders = new HolderPlanner()
    this.#labels = new Labels(state, this.#catalogue, siteNames)
    this.#numbers = new NumberPlan(merger, this.#holders, this.#labels)
    this.#networks = new NetworkPlanner(state, refusedNetworks)
    const zones = new PlannedZones(state)
    this.#zones = new ZonePlanner(zones, this.#networks, merger)
    this.#records = new RecordPlanner(zones, merger)
    const stored = new AddressRecords(zones)
    const dynamic = new DynamicAddresses(
      this.#networks,
      new ClientNames(stored),
      this.#records,
      options.source !== undefined,
    )
    this.#dynamic = dynamic
    this.late = new LateNetworks(stored)
    this.#zoneHosts = new ZoneHostPlanner(zones, this.#records, dynamic, merger)
    this.#surplus = new ZoneSurplus(this.#zoneHosts)
    this.#networkRows = new NetworkRows(this.#networks, this.#numbers, this.#holders, merger)
    this.#prefixes = new PrefixPlanner(state, this.#networks, merger)
    this.implied = new ImpliedNetworks(this.#networks, this.vrfs, options)
    this.#facts = new NetworkFacts(this.#networks, this.vrfs, this.#networkRows.joined)
    this.addresses = new AddressPlanner(
      rows,
      this.#prefixes,
      this.implied,
      this.#holders,
      dynamic,
      merger,
    )
    this.#site = new SiteAddresses(this.addresses, new HostNames(dynamic, merger.mode), this.late)
    this.#nat = new NatPlanner(this.addresses, this.vrfs)
  }

  /**
   * @param at the row's index
   * @returns the planned row, preceded by rows for anything that must be created first
   */
  plan(at: number, parsedRow: ItemRow): Iterable<PlannedRow> {
    const item = this.#labels.tagged(parsedRow.item, parsedRow)
    const planned = this.#planItem(at, parsedRow, item)
    const { newRows } = this.#labels
    return newRows.length === 0 ? planned : inTurn(newRows.splice(0), planned)
  }

  #planItem(at: number, parsedRow: ItemRow, item: Item): Iterable<PlannedRow> {
    if (item.type === 'tag') return [plannedRow(parsedRow, this.#catalogue.tag(item))]
    if (item.type === 'field') return [plannedRow(parsedRow, this.#catalogue.field(item))]
    if (item.type === 'vrf') return [plannedRow(parsedRow, this.vrfs.plan(item))]
    if (item.type === 'pool') return [plannedRow(parsedRow, this.#numbers.pool(item))]
    if (item.type === 'number') return this.#numbers.number(parsedRow, item)
    if (item.type === 'record' && this.#dynamic.clients.isNeedlessMarker(item))
      return [plannedRow(parsedRow, leftOut(CLIENT_NAME))]
    if (item.type === 'record') return this.#records.plan(parsedRow, item)
    const vrf = this.vrfs.nameHere(item.vrf)
    const fault = this.vrfs.faults.get(vrf)
    if (fault !== undefined) return [plannedRow(parsedRow, refused(fault))]
    // Whoever has a grant only on a zone does not see its VRF, and needs none for its records.
    const needsNoVrf =
      item.type === 'zone' ? this.#zones.keepsVrf(item) : 'dns' in item && !this.options.outside
    const prerequisites = needsNoVrf ? [] : this.vrfs.missing(parsedRow, vrf)
    if ('network' in item)
      prerequisites.push(...this.#networkRows.missing(parsedRow, vrf, item.network))
    const withPrerequisites = (verdict: Verdict) => [
      ...prerequisites,
      plannedRow(parsedRow, verdict),
    ]
    switch (item.type) {
      case 'network':
        this.addresses.fileNetworks.add(vrf, cidrFrom(item.cidr))
        // A gateway that is not applied may still be a router, unless it is a user's edit.
        if (item.gateway !== null && !(item.own && this.options.existing === 'overwrite'))
          this.#facts.noteGateway({ at, vrf, ip: item.gateway })
        return withPrerequisites(this.#networkRows.plan(vrf, item, parsedRow.row))
      case 'ip-pool':
        return withPrerequisites(this.#prefixes.pool(parsedRow.row, vrf, item))
      case 'region':
        return withPrerequisites(this.#prefixes.region(vrf, item))
      case 'block': {
        const verdict = this.#prefixes.block(parsedRow.row, vrf, item)
        return withPrerequisites(
          this.#holders.inNetwork(verdict, parsedRow.row, item, vrf, cidrFrom(item.network)),
        )
      }
      case 'reserved-cidr': {
        const verdict = this.#prefixes.reservation(vrf, item)
        return withPrerequisites(
          this.source?.addressSuccession.place(vrf, item, verdict) ?? verdict,
        )
      }
      case 'zone':
        return [...prerequisites, ...this.#zones.plan(parsedRow, vrf, item)]
      default: {
        const lost = this.#facts.notesOn(vrf, item)
        const row =
          lost.length === 0 ? parsedRow : { ...parsedRow, notes: [...parsedRow.notes, ...lost] }
        return inTurn(prerequisites, this.#impliedRows(at, row), this.#placed(at, row, vrf, item))
      }
    }
  }

  /** Once the VRFs are planned: matches a source's entries with its listing. @throws ListingRefused */
  *beginSource(terms: SourceTerms, fileRows: PackedRows, vpcs: VpcPlacement): Generator<null> {
    this.source = new SourcePlan(terms, fileRows, vpcs, this.#networks, this.vrfs)
    this.addresses.merger.source = this.source
    yield* this.source.match()
  }

  /** Plans what the rows of hosts say about networks. */
  *planImplied(): Generator<null> {
    yield* this.implied.plan(this.rows)
    if (this.implied.hasSites)
      yield* planNetworkSites(this.rows, this.#networks, this.vrfs, this.#labels)
    if (this.implied.hasFacts) yield* this.#facts.plan(this.rows)
    for (const [at, item] of this.#facts.updates) {
      const known = this.state.network(item.vrf, item.cidr)
      if (known === null) continue
      // No row asks for this change, so its refusal is no error.
      const whyNot = this.#networks.refused.whyNotEdited(known.id)
      const verdict =
        whyNot === null ? this.#networkRows.update(item.vrf, known, item) : leftOut(whyNot)
      this.#updates.set(at, { cidr: item.cidr, verdict })
      yield null
    }
  }

  /** Once the networks are planned: finds what the zones here say about the addresses of a DHCP server's file. */
  *beginSite(): Generator<null> {
    if (this.state.zones().length === 0 || !this.#dynamic.mayRelease) return
    const addressTypes = this.rows.hasSiteAddresses ? (['address'] as const) : []
    for (const [at, row] of this.rows.ofType('network', 'range', ...addressTypes)) {
      yield null
      const item = row.item as NetworkItem | AddressItem
      const isServed = item.type === 'network' && isOfDhcpServer(item)
      if (isServed || (item.type !== 'network' && isSiteItem(item))) yield* this.late.records.load()
      if (!isServed) continue
      const vrf = this.vrfs.nameHere(item.vrf)
      if (this.#networks.findPlanned(vrf, item.cidr) ?? this.state.network(vrf, item.cidr))
        this.late.add(at, row, vrf, item.cidr)
    }
  }

  /** Plans the rows that had to wait for their inside address. */
  *planWaiting(): Generator<readonly [ItemRow, Iterable<PlannedRow>]> {
    for (const at of this.#nat.resume()) {
      const row = this.rows.at(at) as ItemRow
      const item = row.item as PlacedItem
      yield [row, this.#placed(at, row, this.vrfs.nameHere(item.vrf), item)]
    }
  }

  /** Plans what has no row in the file, such as routers that did not become a gateway. @returns the notes on the file */
  *finish(): Generator<PlannedRow | null, Clause[]> {
    for (const { at, vrf, ip } of this.#facts.named.values()) {
      yield null
      if (this.vrfs.faults.has(vrf) || !this.addresses.isFree(vrf, addressFrom(ip))) continue
      const { row, sheet } = this.rows.at(at)
      const item = { ...emptyAddress, ip, description: 'Gateway' }
      const notes = [clause('row-router')]
      yield* this.addresses.plan(at, { row, sheet, item, notes, cells: null }, vrf, item)
    }
    for (const { at, parsed, vrf, ...named } of this.late.hosts()) {
      yield null
      const address = addressFrom(named.item.ip)
      const isDynamic = this.#dynamic.has({ vrf, address: address.value })
      if (isDynamic || !this.addresses.isFree(vrf, address)) continue
      const row = { ...parsed, item: named.item, notes: [clause('row-zone-came-first')] }
      yield* this.#site.planNamed({ at, parsed: row, vrf }, named)
    }
    const { source } = this
    const clouds = new CloudReservations(this.#networks, this.vrfs)
    yield* source ? clouds.reserve(spaceToReserve(source.vpcs, this.state)) : clouds.plan(this.rows)
    const surplus = yield* this.#surplus.finish()
    const ofSource = source ? yield* source.finish() : []
    return [
      ...ofSource,
      ...this.vrfs.notes,
      ...this.implied.finish(),
      ...this.#facts.notes,
      ...surplus,
    ]
  }

  /** The networks that this row is the first to make or change. */
  #impliedRows(at: number, place: ItemRow): PlannedRow[] {
    const made = this.implied.made.get(at)
    const notMade = this.implied.notMade.get(at)
    const update = this.#updates.get(at)
    const rows: PlannedRow[] = []
    if (made !== undefined) {
      const moves = adoptionNotes(this.#networks, made.network.command.vrf, made.network).filter(
        one => !isClause(one, 'row-takes-gateway'),
      )
      const verdict = addVerdict(networkStep(made.network), ...made.reason, ...moves)
      rows.push(
        networkRow(place, made.network.command.cidr, withRequiredFields(this.state, verdict)),
      )
    }
    if (notMade !== undefined) rows.push(networkRow(place, notMade.cidr, leftOut(notMade.reason)))
    if (update !== undefined) rows.push(networkRow(place, update.cidr, update.verdict))
    return rows
  }

  #placed(at: number, row: ItemRow, vrf: string, item: PlacedItem): Iterable<PlannedRow> {
    const wanted = { at, parsed: row, vrf }
    if (item.type !== 'address') return this.addresses.plan(at, row, vrf, item)
    if (item.dns === undefined) {
      const ready = this.#nat.resolve(at, vrf, item)
      if (ready === null) return []
      return isSiteItem(ready)
        ? this.#site.plan(wanted, ready)
        : this.addresses.plan(at, row, vrf, ready)
    }
    const address = addressFrom(item.ip)
    const isInPlan =
      this.#networks.at(vrf, address) !== null || this.implied.staysOutside(vrf, item, address)
    const allocate = (host: AddressItem) => this.#site.plan(wanted, host)
    return this.#zoneHosts.plan(row, vrf, { ...item, dns: item.dns }, isInPlan ? allocate : null)
  }

  *beginZoneFile(zoneRow: ItemRow): Generator<null> {
    yield* this.#zones.findNetworks(this.rows, this.vrfs.nameHere(null))
    yield* this.#surplus.begin(zoneRow, this.rows)
    const isDynamic = (spot: Spot) => this.#dynamic.has(spot)
    yield* this.#dynamic.clients.begin(this.rows, this.vrfs.nameHere(null), isDynamic)
  }

  *joinNetworkRows(): Generator<null> {
    yield* this.vrfs.learnRds(this.rows)
    for (const [, row] of this.rows.ofType('network')) {
      const item = this.#labels.tagged(row.item as NetworkItem, row)
      this.#networkRows.join(this.vrfs.nameHere(item.vrf), item)
      yield null
    }
  }
}
