// Creates or changes a network together with its labels and its gateway's name, all or nothing.

import {
  type Address,
  type Cidr,
  type Command,
  formatAddress,
  GATEWAY_OF_STEP,
  gatewayAtEnd,
  isGatewayEnd,
  type Network,
  parseCidr,
  type StepReference,
  type TransactionStep,
} from '../../../../ledger/index.js'
import { isFailure } from '../../../../lib/index.js'
import {
  gatewayHostOf,
  gatewayNameSteps,
  namingStep,
  planAndRetry,
  type Reads,
  ServiceRefused,
} from '../../../../service/index.js'
import { requireStepPermissions } from '../../../access/authorize.js'
import type { Call } from '../../../call.js'
import { isRepeated } from '../../../commands/holder-fields.js'
import { expectNetwork, submit, throwWithoutStep } from '../../../commands/submit.js'
import { requireAddress } from '../addresses/allocation-command.js'
import { unlinkedVlanWarnings } from '../pools/vlans.js'
import type { NetworkPatch, NewNetwork } from '../schemas.js'
import { type NewNetworkCommand, networkUpdateCommand } from './network-command.js'
import { hasLabels, tagsWithLabels } from './network-labels.js'

/** How often a patch is planned again, if the network changes between reading and writing it. */
export const RETRIES_MAX = 4

type Written = {
  readonly network: Network
  readonly headers: string[]
  /** The allocation that was made for the gateway's name. */
  readonly allocatedId: number | null
  /** Its holder had it already. */
  readonly repeated: boolean
}

export async function submitNewNetwork(
  call: Call,
  command: Command<'network.create'>,
  body: NewNetwork,
): Promise<Written> {
  if (body.gateway_name) await call.awaitLinearizableRead()
  return submitSteps(call, newNetworkSteps(call.view.reads, command, body), body)
}

/**
 * The command, and the steps that follow it, which refer to it as step 0.
 * @param reads must be linearizable if the body names the gateway
 * @throws ApiError 400, ServiceRefused, GatewayError
 */
export function newNetworkSteps(
  reads: Reads,
  command: NewNetworkCommand,
  body: Pick<NewNetwork, 'gateway' | 'gateway_name'>,
): TransactionStep[] {
  const steps = [command]
  if (!body.gateway_name) return steps
  const { place, vrf, allUsable = false } = command
  const cidrText = 'cidr' in place && typeof place.cidr === 'string' ? place.cidr : null
  // Only the ledger knows which block it takes, and nothing has an address in it yet.
  if (cidrText === null && isGatewayEnd(body.gateway))
    return [...steps, namingStep({ step: 0 }, GATEWAY_OF_STEP, body.gateway_name)]
  const cidr = cidrText === null ? null : parseCidr(cidrText)
  const gateway = addressOf(body, cidr === null || isFailure(cidr) ? null : { ...cidr, allUsable })
  const vrfId = 'parentId' in place ? vrfIdOf(place.parentId, reads) : reads.vrfNamed(vrf)?.id
  const wanted = { networkId: { step: 0 }, gateway, name: body.gateway_name }
  if (vrfId !== undefined) return [...steps, ...gatewayNameSteps(null, { ...wanted, vrfId }, reads)]
  // The parent may be the result of an earlier step. If the parent or the VRF does not exist, the first step is refused.
  if (gateway === null) throw new ServiceRefused({ code: 'no-gateway-to-name', name: wanted.name })
  const ip = formatAddress(gateway.family, gateway.value)
  return [...steps, namingStep(wanted.networkId, ip, wanted.name)]
}

function vrfIdOf(parent: number | StepReference, reads: Reads): number | undefined {
  return typeof parent === 'number' ? reads.network(parent)?.vrfId : undefined
}

/** Such a patch is planned from the network's current state. */
export function needsNetwork(body: NetworkPatch): boolean {
  return hasLabels(body) || body.gateway_name !== undefined
}

export async function submitNetworkPatch(
  call: Call,
  { id, ifRevision }: { readonly id: number; readonly ifRevision: number | null },
  body: NetworkPatch,
): Promise<Written> {
  return planAndRetry({
    retriesMax: ifRevision === null ? RETRIES_MAX : 0,
    plan: async part => {
      const network = needsNetwork(body)
        ? (await call.awaitLinearizableRead()).reads.network(id)
        : null
      if (network === null) return { steps: [networkUpdateCommand(id, ifRevision, body)], part: 0 }
      return {
        steps: patchSteps(call.view.reads, network, ifRevision ?? network.revision, body),
        part,
      }
    },
    submit: ({ steps, part }) => submitSteps(call, steps, body, part),
  })
}

/** The update, and the steps that name the gateway. @throws ApiError 400, ServiceRefused, GatewayError */
export function patchSteps(
  reads: Reads,
  network: Network,
  ifRevision: number | null,
  body: NetworkPatch,
): TransactionStep[] {
  const { id, vrfId, family, subnet } = network
  const tags = tagsWithLabels(network.tags, body, reads) ?? [...network.tags]
  const update = networkUpdateCommand(id, ifRevision, { ...body, tags })
  if (body.gateway_name === undefined) return [update]
  const { all_usable: allUsable = network.allUsable } = body
  const value = subnet?.gateway ?? null
  const current = value === null ? null : { family, value }
  const gateway = body.gateway === undefined ? current : addressOf(body, { ...network, allUsable })
  const wanted = { networkId: id, vrfId, gateway, name: body.gateway_name || null }
  return [update, ...gatewayNameSteps(gatewayHostOf(network, reads), wanted, reads)]
}

function addressOf(
  { gateway }: NetworkPatch,
  network: (Cidr & Pick<Network, 'allUsable'>) | null,
): Address | null {
  if (network !== null && isGatewayEnd(gateway)) return gatewayAtEnd(gateway, network)
  return gateway ? requireAddress('gateway', gateway) : null
}

/** The request has no steps, so its refusal names none. */
async function submitSteps(
  call: Call,
  steps: readonly TransactionStep[],
  body: Pick<NetworkPatch, 'vlan' | 'vlan_id'>,
  part = 0,
): Promise<Written> {
  if (steps.length > 1) await requireStepPermissions(call, steps)
  // A single step refers to no other.
  const command = steps.length > 1 ? { type: 'transaction', steps } : steps[0]
  const { result, headers } = await submit(call, command as Command, body, part).catch(
    throwWithoutStep,
  )
  const results = result.type === 'transaction' ? result.results : [result]
  const allocated = results[steps.findIndex(({ type }) => type === 'allocation.create')]
  const network = expectNetwork(results.findLast(({ type }) => type === 'network') ?? result)
  warnOfUnlinkedVlan(call, network, body)
  return {
    network,
    headers,
    allocatedId: allocated?.type === 'allocation' ? allocated.allocation.id : null,
    repeated: results.some(isRepeated),
  }
}

export function warnOfUnlinkedVlan(
  call: Call,
  network: Network,
  body: Pick<NetworkPatch, 'vlan' | 'vlan_id'>,
): void {
  if (body.vlan_id && body.vlan === undefined)
    call.access.warn(unlinkedVlanWarnings(network, body.vlan_id, call.view.reads))
}
