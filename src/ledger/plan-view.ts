// Questions about the address plan that the ledger answers: what is at an address, ranges, fullness, free blocks, dry runs.

import { isFailure, type RouteKind } from '../lib/index.js'
import { refuseUngranted } from './core/access/command-scopes.js'
import { setAsideIn } from './core/access/granted-space.js'
import type { Principal } from './core/access/identity.js'
import { actAs, originOf } from './core/access/principal.js'
import { replayFor } from './core/access/replays.js'
import { NetworkSearch } from './core/choice/network-search.js'
import type { NetworkFilter } from './core/choice/terms.js'
import { type WantedLabel, wantedLabel } from './core/choice/wanted-label.js'
import type { Range } from './core/claims/range.js'
import { CommandContext } from './core/command-context.js'
import type { Command, IdempotencyKey } from './core/commands.js'
import type { Refused } from './core/decision.js'
import { servedIn } from './core/dhcp/dhcp-scope-warnings.js'
import {
  type ClientClaims,
  claimsOfClient,
  type DhcpClient,
  makesKnown,
  WITH_MAC_MAX,
} from './core/dhcp/leases.js'
import { gapsIn, momentOf } from './core/dhcp/passed-over.js'
import { type DhcpPromise, promisesOf } from './core/dhcp/promises.js'
import { scopesOf, servingNode, staticsInside } from './core/dhcp/served.js'
import { sharedWiresOf, type Wire } from './core/dhcp/shared-wires.js'
import { type HostsAt, hostsAt } from './core/dns/hosts-at.js'
import type { Allocation, Network, NumberClaim, NumberPool, Origin, Vrf } from './core/entities.js'
import type { Change } from './core/history/change.js'
import type { Outcome, Refusal } from './core/outcomes.js'
import { limitReads } from './core/size-limit.js'
import { COMMAND_VERSION } from './declarations/command-versions.js'
import { TIME_MS_MAX } from './declarations/iso-time.js'
import type { DeletionCommand } from './features/deletion/commands.js'
import { type DeletionPreview, previewDeletion } from './features/deletion/deletion-plan.js'
import { countStaticClients } from './features/dhcp/static-clients.js'
import { type TakenOver, takenOver } from './features/dhcp/take-over-preview.js'
import type { Zone } from './features/dns/entities.js'
import { firstThingIn } from './features/imports/import-copy.js'
import type { NetworkEffects } from './features/networks/network-effects.js'
import { prepareSubnet } from './features/networks/subnets.js'
import { networksInVlan, type Vlan, vlanOf } from './features/networks/vlan-links.js'
import { type NetworkCommand, prepareNetworkCommand } from './features/previews.js'
import type { Fullness } from './features/ranges/range-view.js'
import type { SightingReads } from './features/sightings/entities.js'
import { NextFreeView } from './next-free-view.js'
import { commandTable } from './registry.js'
import type { Address } from './space/address/address-text.js'
import type { AddressRange, Cidr } from './space/address/range.js'
import { type AddressUse, useOfAddress } from './space/networks/address-use.js'
import { freeBlocksOf } from './space/networks/free-blocks.js'
import { ALL_SHOWN, addWithHeirs, labelValueOf } from './space/networks/labels.js'
import type { GroupAspect, NetworkGroup } from './space/networks/network-groups.js'
import { labelTerms } from './space/networks/network-index.js'
import { type Occupant, type OccupantRange, occupantsOf } from './space/networks/occupants.js'
import { countHeld } from './space/networks/outside-networks.js'
import { composed, type LabelKey } from './space/networks/tag-forms.js'
import { countFreeUsable, countOffered } from './space/networks/usable-space.js'

const NOBODY = { actor: '', clientAddress: null, userAgent: null }

type MatchOptions = {
  readonly inherited?: boolean
  /** The caller wants no other networks, so only these are examined if the indexes propose more. */
  readonly among?: readonly Network[] | null
}

export class PlanView extends NextFreeView {
  get sightings(): SightingReads {
    return this.rows.sightings
  }

  useOf(vrfId: number, address: Address): AddressUse {
    return useOfAddress({ space: this.state().space, rows: this.rows }, vrfId, address)
  }

  /** What takes up the network's own addresses in the range, in address order. */
  occupants(networkId: number, range: OccupantRange): readonly Occupant[] {
    const node = this.state().space.nodeOfClaims(networkId)
    return node === null ? [] : occupantsOf(node.network, this.rows, range)
  }

  /** The network's own ranges that overlap `within`, in address order. */
  rangesOf(networkId: number, within?: AddressRange, limit?: number): readonly Range[] {
    const node = this.state().space.nodeOfClaims(networkId)
    return node?.ranges?.overlapping(within ?? node.range, limit) ?? []
  }

  rangeAt(vrfId: number, address: Address): Range | null {
    return this.useOf(vrfId, address).range
  }

  /**
   * Of the addresses that hosts can use. `offered` is the part of `free` outside ranges, which "next free" takes from.
   * null for a hidden network, or if there is none. O(log n).
   */
  fullness(networkId: number): (Fullness & { readonly offered: bigint }) | null {
    const node = this.state().space.node(networkId)
    if (node === null) return null
    const [size, free] = [node.usableSize, countFreeUsable(node)]
    return { size, used: size - free, free, offered: countOffered(node) }
  }

  /** The first `limit` of the largest CIDRs that hold nothing. For an empty network, that is its own. */
  freeBlocks(networkId: number, limit: number, from = 0n): readonly Cidr[] {
    const node = this.state().space.node(networkId)
    return node === null ? [] : freeBlocksOf(node, from, limit)
  }

  /** The scopes inside the network that automatic choice skips for this caller, in no fixed order. */
  setAside(networkId: number, principal: Principal | null): readonly Cidr[] {
    const network = this.state().space.node(networkId)?.network
    const chooser = { ...momentOf(this.state(), this.rows), principal }
    return network === undefined ? [] : setAsideIn(chooser, network.vrfId, network, network)
  }

  /** The hosts that publish a record under that name of the zone. */
  hostsAt(zone: Zone, name: string): HostsAt {
    return hostsAt(this.#context(), zone, name)
  }

  /** The first network or address in the CIDR that is not free; null if it is empty. */
  firstThingIn(vrfId: number, cidr: Cidr): string | null {
    return firstThingIn(this.#context(), { vrfId, cidr })
  }

  /** In no fixed order. There are none if the filter names something that does not exist. */
  networksMatching(
    filter: NetworkFilter,
    { inherited = false, among }: MatchOptions = {},
  ): readonly Network[] {
    const own = NetworkSearch.of(this.#context(null, 0, 0, COMMAND_VERSION), filter)
    if (isFailure(own)) return []
    const search = (inherited ? own.withInherited(ALL_SHOWN) : null) ?? own
    const indexed = search.candidates(among?.length ?? Number.POSITIVE_INFINITY)
    const nodes = indexed ?? among?.flatMap(({ id }) => this.state().space.node(id) ?? []) ?? []
    return nodes.filter(node => search.matches(node)).map(node => node.network)
  }

  /** What follows the `=` of the network's tenant, site or role, be it its own or inherited. */
  labelOf(networkId: number, key: LabelKey): string | null {
    const node = this.state().space.node(networkId)
    return node && labelValueOf(node, key)
  }

  /** @param text a slug or a name */
  wantedLabel(key: LabelKey, text: string): WantedLabel {
    const context = this.#context(null, 0, 0, COMMAND_VERSION)
    return wantedLabel(context, key, text, tag => context.tagUses.count(tag) > 0)
  }

  /** Those of all VRFs that have or inherit the label, in no fixed order. */
  networksLabelled(label: WantedLabel): readonly Network[] {
    const { key, matches } = label
    const found: Network[] = []
    const { index } = this.state().space
    for (const owner of new Set(labelTerms(label).flatMap(term => [...index.withLabel(term)])))
      if (matches(labelValueOf(owner, key))) addWithHeirs(found, owner, key)
    return found
  }

  /** Those of all VRFs that have exactly this tag themselves, in no fixed order. */
  networksTagged(tag: string): readonly Network[] {
    const { space, vrfs } = this.state()
    const found: Network[] = []
    for (const { id } of vrfs.all())
      for (const family of [4, 6] as const)
        for (const { network } of space.index.with(id, family, composed(tag)))
          if (network.tags.includes(tag)) found.push(network)
    return found
  }

  networkCount(vrfId: number): number {
    return this.state().space.networkCount(vrfId)
  }

  /** The networks of all VRFs, in small groups that keep their identity while the aspect is unchanged. */
  networkGroups(aspect: GroupAspect): Iterable<NetworkGroup> {
    return this.state().space.groups.all(aspect)
  }

  /** The VRF's hidden networks that hold an address or a range, IPv4 first. */
  outsideNetworks(vrfId: number): readonly Network[] {
    const nodes = this.state().space.outside.ofVrf(vrfId)
    return nodes.filter(node => countHeld(node) > 0).map(node => node.network)
  }

  /** Also those that have nothing but addresses on hold, or nothing at all. */
  allOutsideNetworks(vrfId: number): readonly Network[] {
    return this.state()
      .space.outside.ofVrf(vrfId)
      .map(node => node.network)
  }

  /** Also true of a hidden network that holds nothing any more, which history and ended allocations still name. */
  isOutside(networkId: number): boolean {
    return this.state().space.outside.node(networkId) !== null
  }

  /** The VLAN that somebody gave the network; null if it has only a number, or none. */
  vlanOf({ subnet }: Pick<Network, 'subnet'>): Vlan | null {
    const { numbers, space } = this.state()
    return vlanOf({ rows: this.rows, numbers, space }, subnet)
  }

  /** The networks that name this VLAN, by id. */
  networksInVlan(claim: NumberClaim): readonly Network[] {
    const pool = this.state().numbers.pool(claim.poolId)
    if (pool === null || claim.status !== 'allocated') return []
    return networksInVlan(this.#context(), { claim, pool }).map(node => node.network)
  }

  /** The networks that have this VLAN number, whichever VLAN they name, by id. */
  networksWithVlanNumber(vlanId: number): readonly Network[] {
    const networks = Array.from(this.state().space.vlans.of(vlanId), node => node.network)
    return networks.sort((a, b) => a.id - b.id)
  }

  /** The pools that have allocated this VLAN number, by id. */
  poolsWithVlanNumber(vlanId: number): readonly NumberPool[] {
    return this.state().numbers.poolsWithVlanNumber(vlanId)
  }

  /** The VRFs that have the route distinguisher, or import or export the route target, in any spelling; by id. */
  vrfsUsing(kind: RouteKind, value: string): readonly Vrf[] {
    return this.state().vrfs.using(kind, value)
  }

  /** The pools of these kinds, by id, from memory. */
  numberPools(kinds: readonly NumberPool['kind'][]): readonly NumberPool[] {
    return this.state()
      .numbers.pools()
      .filter(({ kind }) => kinds.includes(kind))
  }

  claimsOfClient(network: Network, client: DhcpClient): ClientClaims {
    const claims = claimsOfClient(this.rows, network, client)
    const inner = staticsInside(this.rows, this.state().space, network, client.mac)
    return inner.length === 0 ? claims : { ...claims, withMac: [...claims.withMac, ...inner] }
  }

  /** The innermost network with a scope that is this one or lies around it. */
  servingNetwork(networkId: number): Network | null {
    return servingNode(this.state().space.node(networkId))?.network ?? null
  }

  /** Whether any grant has been revoked, or has ended with its network. */
  hasDeletedGrants(): boolean {
    return this.rows.lastId('grant') > this.state().identities.access.grantCount
  }

  /** What one log entry did to networks, in order, as far as history has kept it. */
  networkChangesOf(revision: number): readonly Change[] {
    return this.rows.changesOf(revision).filter(({ entity }) => entity === 'network')
  }

  /** For an address that no scope serves: the wire of the scopes that name it. */
  wireNaming(address: number): Wire | null {
    return sharedWiresOf(this.state().space).naming(address)
  }

  /** Whether the MAC has a static address in any IPv4 network that DHCP could serve. */
  isKnownMac(mac: string, nowMs: number): boolean {
    const claims = this.rows.dhcp.anywhereWithMac(mac, WITH_MAC_MAX)
    return claims.some(claim => makesKnown(claim, this.state().cluster, nowMs))
  }

  /** The networks that have a scope, by address. */
  scopes(): Network[] {
    return scopesOf(this.state().space)
  }

  /** What the clients of a live or held allocation were told, the latest first. */
  promisesOf(claim: Allocation, nowMs: number): DhcpPromise[] {
    const { cluster, space } = this.state()
    return promisesOf(
      claim,
      { cluster, nowMs },
      servingNode(space.node(claim.networkId))?.network.id,
    )
  }

  /** What an import left there, and is not taken over. */
  imported(networkId: number, what: 'scopes' | 'leases', limit: number): readonly Allocation[] {
    return this.rows.dhcp.imported(networkId, what, limit)
  }

  /** The network as a take-over would leave it, or why that would be refused. Writes nothing. */
  takenOver(networkId: number, nowMs: number): TakenOver | Refused {
    return takenOver(this.#context(null, 0, nowMs), networkId)
  }

  /** Whether a host under that network's scope has the address as its own router or server. */
  isServerOfHost(networkId: number, ip: string): boolean {
    return this.rows.dhcp.networksNaming(ip).some(id => {
      const { space } = this.state()
      return (
        servingNode(space.node(id), space.node(networkId) ?? undefined)?.network.id === networkId
      )
    })
  }

  /** Whether it has an address, other than a lease, that a DHCP client would get or was promised. */
  hasClients(networkId: number): boolean {
    return this.rows.dhcp.withClients(networkId, 1).length > 0
  }

  dhcpLeaseCount(networkId: number): number {
    return this.rows.dhcp.leaseCount(networkId)
  }

  /** How many static addresses the clients of the network's scope may still use. */
  staticClientCount(networkId: number, nowMs: number): number {
    const { cluster, space } = this.state()
    const node = space.node(networkId)
    return node === null ? 0 : countStaticClients(this.rows.dhcp, node, { cluster, nowMs })
  }

  /** Of the network's leases, how many lie in none of the scope's ranges. */
  leasesOutsideRanges(networkId: number): number {
    const state = this.state()
    const node = state.space.node(networkId)
    const gaps = node === null ? [] : gapsIn(node.range, servedIn({ state }, node).ranges)
    return gaps.reduce((sum, gap) => sum + this.rows.dhcp.leaseCountIn(networkId, gap), 0)
  }

  /**
   * What the command would do to networks now. Writes nothing. `Ledger.rehearse` gives the command's warnings.
   * @param nowMs cluster time; without it, every promise to a DHCP client counts as over
   */
  preview(
    command: NetworkCommand,
    principal: Principal | null = null,
    nowMs = TIME_MS_MAX,
    origin: Origin = NOBODY,
  ): NetworkEffects | { readonly refusal: Refusal } {
    const context = this.#context(principal, 0, nowMs)
    context.actFor(originOf({ origin, principal }))
    const prepared = refuseUngranted(context, command) ?? prepareNetworkCommand(context, command)
    if (isFailure(prepared)) return { refusal: prepared.refusal }
    return { ...prepared.effects(), ...(prepared.impact && { impact: prepared.impact() }) }
  }

  /** What the command would delete now, or why it would be refused. Writes nothing. */
  previewDeletion(
    command: DeletionCommand,
    principal: Principal | null,
    nowMs: number,
  ): DeletionPreview | Refused {
    return previewDeletion(this.#context(principal, 0, nowMs), command)
  }

  /** Like `preview`, but only what happens to the networks. It reads no more than the command's undo may change. */
  effectsOf(command: NetworkCommand): NetworkEffects | Refused {
    const context = this.#context(null, 0, TIME_MS_MAX)
    const prepared = limitReads(context, command.type, () =>
      prepareNetworkCommand(context, command),
    )
    return isFailure(prepared) ? prepared : prepared.effects()
  }

  /** Why the command would be refused; null if it would be applied. */
  subnetRefusal(command: Command<'subnet.create'>, actor: string, userId?: number): Refusal | null {
    const context = this.#context()
    context.actFor({ ...NOBODY, actor, ...(userId !== undefined && { userId }) })
    const prepared = prepareSubnet(context, command)
    return isFailure(prepared) ? prepared.refusal : null
  }

  /** What the ledger would answer at `revision` to a request with this key; null if the key is new. */
  storedOutcome(
    key: IdempotencyKey,
    principal: Principal | null,
    revision: number,
  ): Outcome | null {
    return replayFor(this.#context(principal, revision), key)
  }

  /** The origin matters only to what is written. Filters pass the newest version, so that lists are always exact. */
  #context(principal: Principal | null = null, revision = 0, nowMs = 0, rules?: number) {
    const state = this.state()
    const version = rules ?? state.cluster?.commandVersion ?? 1
    const context = new CommandContext(
      this.rows,
      state,
      revision,
      nowMs,
      NOBODY,
      version,
      commandTable,
    )
    actAs(context, principal)
    return context
  }
}
