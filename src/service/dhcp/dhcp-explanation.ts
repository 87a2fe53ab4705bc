// What a DHCP client would be answered: finds the scope and the state on which the server's own decision is asked.

import {
  type AddressRange,
  type Allocation,
  DEFAULT_VRF_ID,
  dhcpOf,
  isDhcpOn,
  makesKnown,
  type Network,
  parseWirePlace,
  type SharedWire,
  SharedWires,
  WIRE_FIELD,
  WITH_MAC_MAX,
  wirePlacesIn,
} from '../../ledger/index.js'
import { assert, isFailure } from '../../lib/index.js'
import type { Access } from '../access.js'
import { Refused } from '../refusals.js'
import { visitInSlices } from '../time-slicer.js'
import type { View } from '../view.js'
import { type Serving, servingOf } from './dhcp-serving.js'
import { type DhcpReads, supposedReads } from './take-over/supposed-reads.js'
import { waits } from './take-over/take-over.js'
import { wiresToTakeOver } from './take-over/wires.js'

/** A DISCOVER. What is undefined is not sent. Addresses are numbers. */
export type SupposedClient = {
  readonly mac: string
  /** In hex. null: none; undefined: that of the MAC's lease, if it has just one. */
  readonly clientId: string | null | undefined
  readonly hostname: string | undefined
  readonly vendorClass: string | undefined
  readonly userClass: string | undefined
  readonly architecture: number | undefined
  /** Of option 82. */
  readonly circuitId: Buffer | undefined
  readonly remoteId: Buffer | undefined
  readonly wanted: readonly number[] | undefined
  readonly sizeMax: number | undefined
  readonly requested: number | undefined
  readonly relay: number | undefined
}

export const settingSources = [
  'host',
  'scope',
  'network',
  'default',
  'expiry',
  'client',
  'rule',
] as const
export type SettingSource = (typeof settingSources)[number]
export const unsentReasons = [
  'not-asked',
  'does-not-fit',
  'host-has-none',
  'rule-has-none',
] as const

/** `rule` is its name, if the source is one. */
export type Sourced = { readonly source: SettingSource; readonly rule?: string }
export type ExplainedOption = Sourced & { readonly code: number; readonly hex: string }
export type UnsentOption = ExplainedOption & { readonly reason: (typeof unsentReasons)[number] }
export type BootField = Sourced & { readonly value: string }

export type ExplainedReply = {
  readonly bootServer: BootField | null
  readonly bootFile: BootField | null
  readonly options: readonly ExplainedOption[]
  readonly unsent: readonly UnsentOption[]
  /** The codes that the client asks for, and that have no value. */
  readonly unset: readonly number[]
}

export type ExplainedOffer = ExplainedReply & {
  readonly clientId: string | null
  /** null is silence. */
  readonly address: number | null
  readonly reason: string
  readonly sentence: string
  /** The address is offered only if no other device answers there. */
  readonly isProbedFirst: boolean
  readonly own: Allocation | null
  readonly range: AddressRange | null
  /** The one on the wire whose scope answers. */
  readonly network: Network
  /** Of that scope: the rules that match, and the one that names ranges or denies. */
  readonly rules: readonly string[]
  readonly rule: string | null
}

export type SupposedState = {
  /** The scopes on the wire, which count as switched on. The client asks from the first. */
  readonly scopes: readonly { readonly network: Network; readonly reads: DhcpReads }[]
  readonly wire: SharedWire | null
  readonly nowMs: number
}

export type DhcpExplanation = ExplainedOffer & {
  readonly mac: string
  readonly isAfterTakeOver: boolean
  /** Hidden scopes on the wire, and static addresses in hidden networks, were left out, if there are any. */
  readonly isConfined: boolean
  readonly notServed: Serving['notServed']
}

/** The innermost visible network, this one or around it, that has a scope or waits for a take-over. */
export function answeringNetwork(view: View, networkId: number): Network | null {
  const network = view.reads.network(networkId)
  if (network?.family !== 4 || network.vrfId !== DEFAULT_VRF_ID || network.isOutside) return null
  const { containing } = view.reads.surroundings(network.vrfId, network, 0)
  return [...containing, network].findLast(one => dhcpOf(one) !== null || waits(view, one)) ?? null
}

/** The visible scope at an address, as `answeringNetwork` gives it. */
export function answeringAt(view: View, address: number): Network | null {
  const network = view.reads.networkAt(DEFAULT_VRF_ID, { family: 4, value: BigInt(address) })
  return network && answeringNetwork(view, network.id)
}

/** Among the visible networks, as the take-overs that wait would leave them. */
export async function supposedWires(access: Access): Promise<SharedWires> {
  const { view } = access
  const sharers: { network: Network; places: readonly string[] }[] = []
  const naming: Network[] = []
  await visitInSlices(access, view.reads.networksInTreeOrder(DEFAULT_VRF_ID), network => {
    const scope = dhcpOf(network)
    if (scope !== null) sharers.push({ network, places: scope.sharesWireWith ?? [] })
    else if (network.subnet?.customFields[WIRE_FIELD] && waits(view, network)) naming.push(network)
  })
  const named = naming
    .flatMap(network => wirePlacesIn(network.subnet?.customFields))
    .flatMap(text => parseWirePlace(text) ?? [])
    .flatMap(({ first }) => answeringAt(view, Number(first)) ?? [])
  const arriving = new Map([...naming, ...named].map(network => [network.id, network]))
  sharers.push(...(await wiresToTakeOver(access, [...arriving.values()])))
  return new SharedWires(sharers, address => answeringAt(view, address))
}

type Asked = {
  /** As `answeringNetwork` gives it. */
  readonly network: Network
  readonly wire: SharedWire | null
  /** Defaults to whether a network waits for one and is not served meanwhile. */
  readonly takeOver: boolean | undefined
}

/**
 * Call `read` first. Whoever sees a network sees all that its scope serves, so the whole state may be asked.
 * @returns null if no scope would answer @throws Refused as the take-over would be
 */
export function explainClient(
  access: Access,
  client: SupposedClient,
  { network: asked, wire, takeOver }: Asked,
): DhcpExplanation | null {
  const { service, view, visibility } = access
  assert(service.internal.dhcp != null, 'a node that serves the API has a DHCP desk')
  const [whole, nowMs] = [service.nodeView.reads, service.nowMs()]
  // A rule must not tell a member which MACs the hidden networks have.
  const asSeen = visibility && {
    isKnownMac: (mac: string) =>
      view.reads
        .macPage(mac, null, WITH_MAC_MAX)
        .some(claim => makesKnown(claim, whole.cluster(), nowMs)),
  }
  const others = wire?.networks.filter(({ id }) => id !== asked.id) ?? []
  const scopes = [asked, ...others].flatMap(stored => {
    const isAfterTakeOver =
      (takeOver ?? !isDhcpOn(stored)) &&
      (waits(view, stored) || (takeOver === true && stored === asked))
    const after = isAfterTakeOver ? whole.plan.takenOver(stored.id, nowMs) : null
    if (after !== null && isFailure(after)) throw new Refused(access.refusalAsSeen(after.refusal))
    const network = after?.network ?? stored
    const answers = stored === asked ? dhcpOf(network) !== null : isDhcpOn(network)
    const reads = after || asSeen ? supposedReads(whole, { ...after, ...asSeen }) : whole
    return answers ? { stored, network, reads, isAfterTakeOver } : []
  })
  // A scope that is switched off is explained as if it were on, unless others answer on its wire.
  const working = scopes.filter(({ network }) => isDhcpOn(network))
  if (scopes.length === 0) return null
  const state = { scopes: working.length > 0 ? working : scopes, wire, nowMs }
  const offer = service.internal.dhcp.explain(client, state)
  const { stored = asked } = scopes.find(({ network }) => network.id === offer.network.id) ?? {}
  return {
    mac: client.mac,
    isAfterTakeOver: scopes.some(one => one.isAfterTakeOver),
    isConfined: visibility !== null,
    notServed: isDhcpOn(stored) ? servingOf(access, stored).notServed : null,
    ...offer,
  }
}
