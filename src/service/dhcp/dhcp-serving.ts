// Whether a client of a scope could get an answer, and from which nodes.

import {
  DEFAULT_VRF_ID,
  dhcpOf,
  formatCidr,
  isDhcpOn,
  lastAddress,
  type MemberDhcp,
  type Network,
  parseIpv4,
  unsureUntilMs,
  wirePlaceOf,
} from '../../ledger/index.js'
import type { Access } from '../access.js'
import { peerTimeoutMs } from '../cluster/peer-timeout.js'
import type { Service } from '../service.js'
import { relaysOverlapping, type Span } from './dhcp-relays.js'

export type ScopeServer = {
  readonly nodeId: number
  /** null if the actor may not see it. */
  readonly address: string | null
  readonly via: 'wire' | 'relay'
  readonly canProbe: boolean
}

export const notServedCodes = [
  'no-server',
  'interfaces-down',
  'no-wire-or-relay',
  'nodes-unreachable',
  'no-majority',
  'switched-off',
] as const
type NotServedCode = (typeof notServedCodes)[number]

export type Serving = {
  readonly servers: readonly ScopeServer[]
  /** null if there are servers. */
  readonly notServed: { readonly code: NotServedCode; readonly sentence: string } | null
  readonly probing: 'on' | 'off' | 'impossible' | 'all-answer'
  /** Of this node. */
  readonly unprobedOffers: number
  readonly unsureUntilMs: number | null
}

/** A leader that stops hands over in less, and no client notices. */
const HAND_OVER_MS = 500

type Asker = Pick<Access, 'service' | 'visibility'>
/** `links` are the places of its `selections`. */
type Reported = MemberDhcp & { readonly nodeId: number; readonly links: readonly number[] }

/** @param network has a scope, and the actor may see it */
export function servingOf(access: Asker, network: Network): Serving {
  const { service } = access
  const cluster = service.nodeView.reads.cluster()
  const reports = reportsOf(service)
  const placed = reports.flatMap(report => serverOf(access, network, report) ?? [])
  // Only a majority keeps a leader, and no node answers a client without one.
  const { leaderId, leaderHeardMs } = service.raft.status()
  const hasLeader =
    leaderId !== 0 ||
    (leaderHeardMs ?? Number.POSITIVE_INFINITY) < peerTimeoutMs(service, HAND_OVER_MS)
  // What a member reported outlasts it.
  const isUp = ({ nodeId }: ScopeServer) => service.internal.dhcp?.isLinked(nodeId) ?? true
  const servers = hasLeader && isDhcpOn(network) ? placed.filter(isUp) : []
  const unsureMs = unsureUntilMs(network, { cluster, nowMs: service.nowMs() })
  const probing = (): Serving['probing'] => {
    if (!dhcpOf(network)?.pingCheck && unsureMs === null) return 'off'
    if (servers.length > 0 && !servers.some(({ canProbe }) => canProbe)) return 'impossible'
    return reports.some(({ allAnswer }) => allAnswer.includes(network.id)) ? 'all-answer' : 'on'
  }
  const whyNot = (): Serving['notServed'] => {
    const because = (code: NotServedCode, sentence: string) => ({ code, sentence })
    if (!isDhcpOn(network))
      return because('switched-off', 'The scope is switched off, and keeps its settings.')
    if (!hasLeader)
      return because(
        'no-majority',
        'This node reaches no majority of the cluster, so DHCP has stopped.',
      )
    if (placed.length > 0) {
      const nodeIds = placed.map(({ nodeId }) => nodeId).join(' and node ')
      return because('nodes-unreachable', `Node ${nodeIds} would serve it, but cannot be reached.`)
    }
    if (reports.length === 0)
      return because(
        'no-server',
        'No node serves DHCP. Start one with, for example, IPAM_DHCP_INTERFACES=eth1.',
      )
    if (reports.every(({ wires }) => wires.length === 0))
      return because(
        'interfaces-down',
        "No interface in dhcp.interfaces is up with an IPv4 address. The nodes' logs say more.",
      )
    return because(
      'no-wire-or-relay',
      `No node has a working DHCP interface in ${formatCidr(network)}, and dhcp.relays names no relay there.`,
    )
  }
  return {
    servers,
    notServed: servers.length > 0 ? null : whyNot(),
    probing: probing(),
    unprobedOffers: service.internal.dhcp?.unprobedOffers(network.id) ?? 0,
    unsureUntilMs: unsureMs,
  }
}

/** Whether a client could get an answer, as this node sees it. */
export function isScopeServed(service: Service, network: Network): boolean {
  return servingOf({ service, visibility: null }, network).servers.length > 0
}

/** The network whose scope serves that IPv4 address, by this node's state; null if there is none, or no state. */
function scopeIdAt(service: Service, address: number): number | null {
  const { store } = service.internal
  if (store.isLoading) return null
  const network = store.reads.networkAt(DEFAULT_VRF_ID, { family: 4, value: BigInt(address) })
  return network && (store.reads.plan.servingNetwork(network.id)?.id ?? null)
}

/** Likewise, or else the first scope that names the address as a place on its wire. */
export function answeringIdAt(service: Service, address: number): number | null {
  const { store } = service.internal
  if (store.isLoading) return null
  return (
    scopeIdAt(service, address) ?? store.reads.plan.wireNaming(address)?.networks[0]?.id ?? null
  )
}

/** This node knows itself better than the ledger does. */
function reportsOf({ nodeView, cluster, internal }: Service): Reported[] {
  return (nodeView.reads.cluster()?.members ?? []).flatMap(({ nodeId, dhcp }) => {
    const report = nodeId === cluster.nodeId && internal.dhcp ? internal.dhcp.wires() : dhcp
    const links = linksOf(dhcp?.selections).concat(
      report === dhcp ? [] : linksOf(report?.selections),
    )
    return report ? [{ ...report, nodeId, links }] : []
  })
}

/** Every scope is compared with the same lists, so each list is parsed only once. A list that changes is replaced. */
const parsedLinks = new WeakMap<readonly string[], readonly number[]>()

function linksOf(selections: readonly string[] | undefined): readonly number[] {
  if (selections === undefined) return []
  const links =
    parsedLinks.get(selections) ?? selections.map(pair => parseIpv4(pair.replace(/ .*/, '')))
  parsedLinks.set(selections, links)
  return links
}

function serverOf(access: Asker, network: Network, report: Reported): ScopeServer | null {
  const { service, visibility } = access
  const { nodeId, canProbe } = report
  const { networks = [network], places = [] } = service.nodeView.reads.plan.wireOf(network.id) ?? {}
  const spans = [...networks.map(one => wirePlaceOf(formatCidr(one))), ...places]
  const isOnWire = (ip: number): boolean => {
    if (!spans.some(({ first, last }) => first <= ip && ip <= last)) return false
    const id = answeringIdAt(service, ip)
    return networks.some(one => one.id === id)
  }
  const addresses = report.wires.map(wire => wire.replace(/\/.*/, ''))
  const onWire = addresses.find(text => isOnWire(parseIpv4(text)))
  if (onWire !== undefined) {
    const isShown = visibility === null || scopeIdAt(service, parseIpv4(onWire)) === network.id
    return { nodeId, address: isShown ? onWire : null, via: 'wire', canProbe }
  }
  const relays = spans.flatMap(span => relaysOverlapping(report.relays, span))
  const isRelayed =
    report.links.some(isOnWire) ||
    relays.some(
      relay =>
        networks.some(one => mayRelay(service, one, relay)) ||
        places.some(
          ({ first, last }) =>
            relay.first <= last && first <= relay.last && isOnWire(Math.max(first, relay.first)),
        ),
    )
  const [address] = addresses
  if (address === undefined || !isRelayed) return null
  return { nodeId, address: visibility === null ? address : null, via: 'relay', canProbe }
}

function mayRelay(service: Service, network: Network, { first, last }: Span): boolean {
  if (last < network.first || first > lastAddress(network)) return false
  if (first <= network.first && last >= lastAddress(network)) return true
  // It may lie in an inner network that has its own scope.
  const scopeId = scopeIdAt(service, first)
  return scopeId === network.id || scopeId !== scopeIdAt(service, last)
}
