// What a DHCP client would be answered: finds the scope and the state on which the server's own decision is asked.
import {
  type AddressRange,
  type Allocation,
  DEFAULT_VRF_ID,
  dhcpOf,
  isDhcpOn,
  type Network,
} from '../ledger/index.js'
import { assert, isFailure } from '../lib/index.js'
import type { Access } from './access.js'
import { type Serving, servingOf } from './dhcp-serving.js'
import { Refused } from './refusals.js'
import { type DhcpReads, supposedReads } from './take-over/supposed-reads.js'
import { waits } from './take-over/take-over.js'
import type { View } from './view.js'

/** A DISCOVER. What is undefined is not sent. Addresses are numbers. */
export type SupposedClient = {
  readonly mac: string
  /** In hex. null: none; undefined: that of the MAC's lease, if it has just one. */
  readonly clientId: string | null | undefined
  readonly hostname: string | undefined
  readonly vendorClass: string | undefined
  readonly userClass: string | undefined
  readonly architecture: number | undefined
  readonly wanted: readonly number[] | undefined
  readonly sizeMax: number | undefined
  readonly requested: number | undefined
  readonly relay: number | undefined
}

export const settingSources = ['host', 'scope', 'network', 'default', 'expiry', 'client'] as const
export type SettingSource = (typeof settingSources)[number]
export const unsentReasons = ['not-asked', 'does-not-fit', 'host-has-none'] as const

export type ExplainedOption = {
  readonly code: number
  readonly hex: string
  readonly source: SettingSource
}
export type UnsentOption = ExplainedOption & { readonly reason: (typeof unsentReasons)[number] }
export type BootField = { readonly value: string; readonly source: SettingSource }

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
}

/** `network` has a scope, which counts as switched on. */
export type SupposedState = {
  readonly reads: DhcpReads
  readonly network: Network
  readonly nowMs: number
}

export type DhcpExplanation = ExplainedOffer & {
  readonly mac: string
  readonly network: Network
  readonly isAfterTakeOver: boolean
  readonly notServed: Serving['notServed']
}

/** The innermost visible network, this one or around it, that has a scope or waits for a take-over. */
export function answeringNetwork(view: View, networkId: number): Network | null {
  const network = view.reads.network(networkId)
  if (network?.family !== 4 || network.vrfId !== DEFAULT_VRF_ID || network.isOutside) return null
  const { containing } = view.reads.surroundings(network.vrfId, network, 0)
  return [...containing, network].findLast(one => dhcpOf(one) !== null || waits(view, one)) ?? null
}

/**
 * Call `read` first. Whoever sees a network sees all that its scope serves, so the whole state may be asked.
 * @param stored as `answeringNetwork` gives it
 * @param takeOver defaults to whether the network waits for one and is not served meanwhile
 * @returns null if no scope would answer @throws Refused as the take-over would be
 */
export function explainClient(
  access: Access,
  client: SupposedClient,
  stored: Network,
  takeOver: boolean | undefined,
): DhcpExplanation | null {
  const { service } = access
  assert(service.internal.dhcp != null, 'a node that serves the API has a DHCP desk')
  const [whole, nowMs] = [service.nodeView.reads, service.nowMs()]
  const isAfterTakeOver = takeOver ?? (!isDhcpOn(stored) && waits(access.view, stored))
  const after = isAfterTakeOver ? whole.plan.takenOver(stored.id, nowMs) : null
  if (after !== null && isFailure(after)) throw new Refused(access.refusalAsSeen(after.refusal))
  const network = after?.network ?? stored
  if (dhcpOf(network) === null) return null
  const reads = after === null ? whole : supposedReads(whole, after)
  const notServed = isDhcpOn(stored) ? servingOf(access, stored).notServed : null
  return {
    mac: client.mac,
    network,
    isAfterTakeOver,
    notServed,
    ...service.internal.dhcp.explain(client, { reads, network, nowMs }),
  }
}
