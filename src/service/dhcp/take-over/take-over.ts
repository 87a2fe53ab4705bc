// Which networks wait for a take-over from another DHCP server, and what their clients would lose by it.
import { clause } from '../../../import/index.js'
import {
  DEFAULT_VRF_ID,
  dhcpOf,
  fieldsOfScope,
  formatCidr,
  isDhcpField,
  type Network,
  parseAddress,
  scopeOfFields,
} from '../../../ledger/index.js'
import { IMPORTED_TAG } from '../../../lib/index.js'
import { isOwnOf } from '../../access/ownership.js'
import type { Access } from '../../access.js'
import { Ipv4Places } from '../../imports/ipv4-places.js'
import { generalLoss, type ListedLoss } from '../../imports/row-losses.js'
import { visitInSlices } from '../../time-slicer.js'
import type { View } from '../../view.js'
import { type CurrentList, currentLists } from './current-lists.js'
import { lossAsSeen } from './loss-as-seen.js'

export type TakeOver = {
  readonly waiting: readonly Network[]
  readonly losses: readonly ListedLoss[]
}

/** @param only null for all networks that wait */
export async function previewTakeOver(access: Access, only: Network | null): Promise<TakeOver> {
  const { view } = access
  if (only !== null && (only.family !== 4 || only.vrfId !== DEFAULT_VRF_ID))
    return { waiting: [], losses: [] }
  const candidates: Network[] = []
  const idle: Network[] = []
  await visitInSlices(
    access,
    only ? [only] : view.reads.networksInTreeOrder(DEFAULT_VRF_ID),
    network => {
      if (network.family !== 4) return
      const isIdle = !waits(view, network)
      if (!isIdle || hasSettings(network)) candidates.push(network)
      if (isIdle && hasSettings(network)) idle.push(network)
    },
  )
  // One whose ranges were lost waits too, so that its take-over is refused rather than passed over.
  const skipped = new Set(idle)
  for (const network of await withoutTheirRanges(access, idle)) skipped.delete(network)
  const waiting = candidates.filter(network => !skipped.has(network))
  const networks = only ? [only] : waiting
  const losses =
    networks.length === 0 ? [] : await new LossFinder(access, networks, only === null).find()
  return { waiting, losses }
}

/** Those without a scope in which the old server had ranges, of which none has arrived: no client would get a lease. */
export async function withoutTheirRanges(
  access: Access,
  networks: readonly Network[],
): Promise<Network[]> {
  const { view } = access
  const bare = networks.filter(
    network =>
      network.family === 4 &&
      network.vrfId === DEFAULT_VRF_ID &&
      dhcpOf(network) === null &&
      !hasImported(view, network, 'scopes') &&
      !hasImportedRange(view, network),
  )
  if (bare.length === 0) return []
  const lists = await currentLists(access, new Ipv4Places(bare.map(formatCidr)))
  return bare.filter(network => {
    const cidr = formatCidr(network)
    const ranges = lists.flatMap(({ cidrs, shares }) =>
      cidrs.has(cidr) ? (shares.get(cidr)?.ranges ?? []) : [],
    )
    return ranges.some(first => !isOfInnerSubnet(view, network, first))
  })
}

function isOfInnerSubnet({ reads }: View, outer: Network, ip: string): boolean {
  const address = parseAddress(ip)
  const inner = address && reads.networkAt(DEFAULT_VRF_ID, address)
  return inner !== null && inner.id !== outer.id && (hasSettings(inner) || dhcpOf(inner) !== null)
}

export function waits(view: View, network: Network): boolean {
  if (hasImported(view, network, 'scopes') || hasImported(view, network, 'leases')) return true
  if (dhcpOf(network) !== null) return false
  return hasImportedRange(view, network) || (hasSettings(network) && hasStatics(view, network))
}

function hasImported({ reads }: View, { id }: Network, what: 'scopes' | 'leases'): boolean {
  return reads.plan.imported(id, what, 1).length > 0
}

/** A scope that was made between the import and the take-over keeps its own settings. */
function unusedSettings(view: View, network: Network): ListedLoss[] {
  const scope = dhcpOf(network)
  if (scope === null || !hasImported(view, network, 'scopes')) return []
  const here = fieldsOfScope(scope, view.reads.plan)
  const why = Object.entries(network.subnet?.customFields ?? {})
    .map(([field, value]) => ({
      field,
      imported: String(value),
      stored: String(here[field] ?? ''),
    }))
    .filter(({ field, imported, stored }) => isDhcpField(field) && imported !== stored)
    .map(values => clause(values.stored === '' ? 'row-empty-here' : 'row-differs', values))
  const loss = generalLoss(clause('row-subnet-not-applied'), [formatCidr(network)])
  return why.length === 0 ? [] : [{ ...loss, why }]
}

function hasImportedRange({ reads }: View, { id }: Network): boolean {
  return reads.plan.rangesOf(id).some(({ tags }) => tags.includes(IMPORTED_TAG))
}

function hasSettings({ subnet }: Network): boolean {
  return Object.keys(subnet?.customFields ?? {}).some(name => isDhcpField(name))
}

/** A scope also serves those of inner networks that have none. */
function hasStatics(view: View, network: Network): boolean {
  if (view.reads.plan.hasClients(network.id)) return true
  const { inside } = view.reads.surroundings(network.vrfId, network, Infinity)
  return inside.some(
    inner => dhcpOf(inner) === null && !hasSettings(inner) && hasStatics(view, inner),
  )
}

/** The router `none` is somebody's decision, and so no loss. */
function namesNoRouter(network: Network): boolean {
  const { router } = dhcpOf(network) ?? scopeOfFields(network.subnet?.customFields ?? {})
  return !router && network.subnet?.gateway == null
}

const lacksRouter = ({ kind, clients }: ListedLoss): boolean =>
  kind === 'no-router' && clients === 'all'

class LossFinder {
  readonly #losses: ListedLoss[] = []
  readonly #places: Ipv4Places
  readonly #withoutGateway: ReadonlySet<string>
  /** All that is served afterwards; null unless the whole site moves. */
  readonly #site: Ipv4Places | null

  constructor(
    private readonly access: Access,
    private readonly networks: readonly Network[],
    isWholeSite: boolean,
  ) {
    this.#places = new Ipv4Places(networks.map(formatCidr))
    this.#withoutGateway = new Set(networks.filter(namesNoRouter).map(formatCidr))
    this.#site = isWholeSite
      ? new Ipv4Places([...networks, ...access.view.reads.plan.scopes()].map(formatCidr))
      : null
  }

  async find(): Promise<ListedLoss[]> {
    const lists = await currentLists(this.access, this.#places)
    for (const list of lists.toReversed()) if (list.cidrs.size > 0) await this.#read(list)
    await this.#findSkipped(lists)
    const told = new Set(
      this.#losses.filter(lacksRouter).flatMap(({ networks }) => networks ?? this.#places.cidrs),
    )
    const untold = [...this.#withoutGateway].filter(cidr => !told.has(cidr))
    if (untold.length > 0)
      this.#losses.push({
        ...generalLoss(clause('row-has-no-gateway'), untold),
        kind: 'no-router',
        parts: ['option-3'],
      })
    const { view } = this.access
    const unlisted = this.networks
      .filter(
        network => hasSettings(network) || hasImportedRange(view, network) || waits(view, network),
      )
      .map(formatCidr)
      .filter(
        cidr => !lists.some(({ cidrs, shares }) => cidrs.has(cidr) && shares.get(cidr)?.isServed),
      )
    if (unlisted.length > 0) this.#losses.push(generalLoss(clause('row-no-list-kept'), unlisted))
    return [...this.#losses, ...this.networks.flatMap(network => unusedSettings(view, network))]
  }

  async #read({ list, cidrs, shares, hasOnlyHosts }: CurrentList): Promise<void> {
    const { access } = this
    const confined = access.rights?.visible && !isOwnOf(access, list.stored) ? access.rights : null
    const ofFile = [...cidrs].filter(cidr => shares.has(cidr))
    if (list.stored.state === 'applying' && ofFile.length > 0)
      this.#losses.push(generalLoss(clause('row-import-unfinished'), ofFile))
    await visitInSlices(access, list.losses(), stored => {
      const loss = confined
        ? lossAsSeen(confined, stored)
        : { ...stored, file: stored.file ?? list.stored.name }
      if (loss === null) return
      const places = loss.networks ?? addressesOf(loss)
      // A host without an address may turn up in the subnets of any other file.
      const anywhere = hasOnlyHosts && loss.clients === 'hosts' ? cidrs : ofFile
      const met = places?.flatMap(place => this.#places.overlapping(place)) ?? anywhere
      const networks = [...new Set(met)].filter(
        cidr => cidrs.has(cidr) && (!lacksRouter(loss) || this.#withoutGateway.has(cidr)),
      )
      const isEverywhere =
        places === null && this.#site !== null && networks.length === this.networks.length
      if (networks.length > 0)
        this.#losses.push({ ...loss, networks: isEverywhere ? null : networks })
      else if (!confined && ofFile.length > 0 && this.#staysUnserved(places))
        this.#losses.push(loss)
    })
  }

  /** A file of hosts may have some in a subnet that the main file only declares. */
  async #findSkipped(lists: readonly CurrentList[]): Promise<void> {
    const { access } = this
    const skipped = new Set<string>()
    for (const { list } of lists.filter(({ hasOnlyHosts }) => hasOnlyHosts))
      await visitInSlices(access, list.served(), ([, ip]) => {
        const address = this.#staysUnserved([ip]) ? parseAddress(ip) : null
        const network =
          address?.family === 4 && access.view.reads.networkAt(DEFAULT_VRF_ID, address)
        if (network && access.view.reads.plan.hasClients(network.id))
          skipped.add(formatCidr(network))
      })
    if (skipped.size > 0)
      this.#losses.push(generalLoss(clause('row-not-switched-on'), [...skipped]))
  }

  /** Such as a subnet that was refused: its clients lose their server too. */
  #staysUnserved(places: readonly string[] | null): boolean {
    const site = this.#site
    return site !== null && (places?.every(place => site.overlapping(place).length === 0) ?? false)
  }
}

/** @returns null if a client of the loss may turn up in any network */
function addressesOf({ hosts }: ListedLoss): string[] | null {
  const addresses = hosts.flatMap(({ ip }) => ip ?? [])
  return hosts.length > 0 && addresses.length === hosts.length ? addresses : null
}
