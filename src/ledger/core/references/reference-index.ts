// Tracks in memory which addresses the plan refers to. No rule updates it directly, so none can forget to: records and
// hosts follow the history, and scopes follow the address space.

import type { Image } from '../../declarations/image.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import type { ScopeObserver } from '../../space/networks/scoped-networks.js'
import type { UndoList } from '../../space/undo-list.js'
import type { CommandContext } from '../command-context.js'
import { dhcpOf } from '../dhcp/scope.js'
import type { Network } from '../entities.js'
import type { Change } from '../history/change.js'
import { ReferencedAddresses } from './referenced-addresses.js'
import { serversOfScope } from './servers.js'

const BATCH_SIZE = 1000

/** One reference by an A or AAAA record, or by the DHCP settings of a host. */
export type StoredReference = readonly [vrfId: number, ip: string]

export class ReferenceIndex implements ScopeObserver {
  readonly addresses = new ReferencedAddresses()
  readonly #scopesByIp = new Map<string, Set<NetworkNode>>()

  constructor(private readonly undo: UndoList) {}

  /** Yields regularly, so that other work can run. */
  *load(references: Iterable<StoredReference>): Generator<void, void, void> {
    let count = 0
    for (const [vrfId, ip] of references) {
      this.addresses.count(vrfId, ip, 1)
      if (++count % BATCH_SIZE === 0) yield
    }
  }

  /** Adds or removes the reference of a record or host. A refused transaction rolls this back. */
  count(vrfId: number, ip: string, difference: 1 | -1): void {
    this.addresses.count(vrfId, ip, difference)
    this.undo.push(() => this.addresses.count(vrfId, ip, difference === 1 ? -1 : 1))
  }

  countScope(node: NetworkNode, difference: 1 | -1): void {
    const servers = serversOfScope(dhcpOf(node.network) ?? {})
    for (const ip of new Set(servers.map(server => server.ip))) {
      this.addresses.count(node.network.vrfId, ip, difference)
      const nodes = this.#scopesByIp.get(ip) ?? new Set()
      if (difference === 1) nodes.add(node)
      else nodes.delete(node)
      if (nodes.size > 0) this.#scopesByIp.set(ip, nodes)
      else this.#scopesByIp.delete(ip)
    }
  }

  /** The networks whose scope or rules refer to the address, in id order. */
  scopesNaming(vrfId: number, ip: string): Network[] {
    return Array.from(this.#scopesByIp.get(ip) ?? [], ({ network }) => network)
      .filter(network => network.vrfId === vrfId)
      .sort((a, b) => a.id - b.id)
  }
}

export function indexRecord({ state }: CommandContext, { before, after }: Change): void {
  const count = (image: Image | null, difference: 1 | -1): void => {
    if (image === null || !isAddressType(image.type)) return
    const zone = state.zones.byId(Number(image.zone_id))
    if (zone !== null) state.references.count(zone.vrfId, String(image.data), difference)
  }
  count(after, 1)
  count(before, -1)
}

/** When a zone moves to another VRF, its records refer to the addresses of that VRF. */
export function indexZone({ state, rows }: CommandContext, change: Change): void {
  const { entityId, before, after } = change
  if (before === null || after === null || before.vrf_id === after.vrf_id) return
  for (let afterId: number | undefined = 0; afterId !== undefined;) {
    const page = rows.names.recordPage(entityId, { afterId, limit: BATCH_SIZE })
    for (const { data } of page.filter(({ type }) => isAddressType(type))) {
      state.references.count(Number(before.vrf_id), data, -1)
      state.references.count(Number(after.vrf_id), data, 1)
    }
    afterId = page[BATCH_SIZE - 1]?.id
  }
}

const isAddressType = (type: unknown): boolean => type === 'A' || type === 'AAAA'
