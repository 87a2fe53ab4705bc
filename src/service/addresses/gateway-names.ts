// A gateway's name is the host name of the allocation at its address.
import {
  type Address,
  type Allocation,
  formatAddress,
  type Network,
  type StepReference,
  type TransactionStep,
} from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import { ServiceRefused } from '../refusals.js'

export type GatewayNameRefusal = { readonly name: string } & (
  | { readonly code: 'no-gateway-to-name' }
  | { readonly code: 'gateway-named'; readonly ip: string; readonly hostname: string }
)

/** The allocation or hold of exactly this address. */
function claimAt(reads: Reads, vrfId: number, address: Address): Allocation | null {
  const { occupant } = reads.plan.useOf(vrfId, address)
  const claim = occupant !== null && 'allocation' in occupant ? occupant.allocation : null
  return claim?.kind === 'address' ? claim : null
}

export function gatewayHostOf(network: Network, reads: Reads): Allocation | null {
  const { id, vrfId, family, subnet } = network
  if (subnet === null || subnet.gateway === null) return null
  const claim = claimAt(reads, vrfId, { family, value: subnet.gateway })
  return claim?.status === 'allocated' && claim.networkId === id ? claim : null
}

type Wanted = {
  readonly networkId: number | StepReference
  readonly vrfId: number
  readonly gateway: Address | null
  readonly name: string | null
}

/**
 * The steps that follow the network's own.
 * @param old the allocation at the gateway so far @throws ServiceRefused, GatewayError
 */
export function gatewayNameSteps(
  old: Allocation | null,
  wanted: Wanted,
  reads: Reads,
): TransactionStep[] {
  const { gateway, name } = wanted
  const oldName = old?.hostname ?? null
  if (old !== null && old.first === gateway?.value) {
    if (name === oldName) return []
    return [name === null ? unnamed(old) : renamed(old, name)]
  }
  if (name === null || (gateway === null && name === oldName)) return []
  if (gateway === null) throw new ServiceRefused({ code: 'no-gateway-to-name', name })
  // The former router stays as a host. It loses its name only if the request gives that name to the new gateway.
  const leaving = old !== null && name === oldName ? [renamed(old, null)] : []
  return [...leaving, ...arrivingSteps({ ...wanted, gateway, name }, reads)]
}

function arrivingSteps(
  { networkId, vrfId, gateway, name }: Wanted & { gateway: Address; name: string },
  reads: Reads,
): TransactionStep[] {
  const ip = formatAddress(gateway.family, gateway.value)
  const claim = claimAt(reads, vrfId, gateway)
  if (claim?.status === 'allocated') {
    if (claim.hostname === name) return []
    if (claim.hostname === null) return [renamed(claim, name)]
    throw new ServiceRefused({ code: 'gateway-named', name, ip, hostname: claim.hostname })
  }
  // A name that was taken away must not keep the next one out for the time of the hold.
  if (claim !== null && hasOnlyName(claim))
    return [{ type: 'allocation.restore', id: claim.id, ifRevision: null }, renamed(claim, name)]
  return [namingStep(networkId, ip, name)]
}

export function namingStep(
  networkId: Wanted['networkId'],
  ip: string,
  hostname: string,
): TransactionStep {
  const onlyName = { hostname, description: null, tags: [], ttlMs: null }
  return { type: 'allocation.create', networkId, place: { ip }, ...onlyName }
}

function renamed({ id }: Allocation, hostname: string | null): TransactionStep {
  return { type: 'allocation.update', id, ifRevision: null, set: { hostname } }
}

/** What else the allocation says, such as a MAC, is not lost with the name. */
function unnamed(host: Allocation): TransactionStep {
  if (!hasOnlyName(host)) return renamed(host, null)
  return { type: 'allocation.release', id: host.id, ifRevision: host.revision }
}

function hasOnlyName({ description, owner, tags, details, expiresMs }: Allocation): boolean {
  const { mac, deviceType, location, host, customFields = {} } = details ?? {}
  const facts = [
    description,
    owner,
    expiresMs,
    mac,
    deviceType,
    location,
    host,
    details?.dhcpSettings,
  ]
  return !facts.some(Boolean) && tags.length === 0 && Object.keys(customFields).length === 0
}
