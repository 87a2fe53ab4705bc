// Resolves a transaction step's references to the results of earlier steps.

import { isFailure } from '../../../lib/index.js'
import type { StepCommand } from '../../core/commands.js'
import { invalid, type Refused } from '../../core/decision.js'
import type { Result } from '../../core/outcomes.js'
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { GATEWAY_OF_STEP } from '../networks/gateway-ends.js'
import type { StepReference, TransactionStep } from './commands.js'

/** Extracts a referenced value from a result. `read` returns null if the result has none. */
type Extractor<Value> = { readonly description: string; read(result: Result): Value | null }

const networkId: Extractor<number> = {
  description: 'a network or pool',
  read: result => (result.type === 'network' || result.type === 'pool' ? result.network.id : null),
}
const rangeId: Extractor<number> = {
  description: 'a range',
  read: result => (result.type === 'range' ? result.range.id : null),
}
const allocationId: Extractor<number> = {
  description: 'an allocation or block',
  read: result =>
    result.type === 'allocation' || result.type === 'block' ? result.allocation.id : null,
}
const gateway: Extractor<string> = { description: 'a gateway', read: gatewayTextOf }
const cidr: Extractor<string> = { description: 'a block or network', read: cidrOf }
const poolName: Extractor<string> = {
  description: 'a pool',
  read: result => (result.type === 'pool' ? (result.network.pool?.name ?? null) : null),
}
const numberPoolName: Extractor<string> = {
  description: 'a number pool',
  read: result => (result.type === 'number-pool' ? result.pool.name : null),
}

type Resolved<Value> = { readonly value: Value } | Refused

/** @param results the results of the earlier steps, in order */
export function resolveStep(
  step: TransactionStep,
  results: readonly Result[],
): { readonly command: StepCommand } | Refused {
  switch (step.type) {
    case 'network.create':
      return resolveNetwork(step, results)
    case 'allocation.create':
      return resolveAllocation(step, results)
    case 'range.create': {
      if (step.networkId === null) return { command: { ...step, networkId: null } }
      const resolved = resolveReference(results, 'network_id', step.networkId, networkId)
      return isFailure(resolved) ? resolved : { command: { ...step, networkId: resolved.value } }
    }
    case 'reservation.add': {
      const resolved = resolveReference(results, 'network_id', step.networkId, networkId)
      return isFailure(resolved) ? resolved : { command: { ...step, networkId: resolved.value } }
    }
    case 'allocation.release': {
      const resolved = resolveReference(results, 'id', step.id, allocationId)
      return isFailure(resolved) ? resolved : { command: { ...step, id: resolved.value } }
    }
    case 'pool.create': {
      const resolved = resolveReference(results, 'cidr', step.cidr, cidr)
      return isFailure(resolved) ? resolved : { command: { ...step, cidr: resolved.value } }
    }
    case 'block.allocate': {
      const resolved = resolveReference(results, 'pool', step.pool, poolName)
      return isFailure(resolved) ? resolved : { command: { ...step, pool: resolved.value } }
    }
    case 'number.allocate': {
      const resolved = resolveReference(results, 'pool', step.pool, numberPoolName)
      return isFailure(resolved) ? resolved : { command: { ...step, pool: resolved.value } }
    }
    case 'subnet.update': {
      const resolved = resolveReference(results, 'id', step.id, networkId)
      return isFailure(resolved) ? resolved : { command: { ...step, id: resolved.value } }
    }
    default:
      return { command: step }
  }
}

function resolveNetwork(
  step: Extract<TransactionStep, { type: 'network.create' }>,
  results: readonly Result[],
): { readonly command: StepCommand } | Refused {
  const { place } = step
  if ('cidr' in place) {
    const resolved = resolveReference(results, 'cidr', place.cidr, cidr)
    if (isFailure(resolved)) return resolved
    return { command: { ...step, place: { cidr: resolved.value } } }
  }
  const found = resolveReference(results, 'parent', place.parentId, networkId)
  if (isFailure(found)) return found
  return { command: { ...step, place: { ...place, parentId: found.value } } }
}

function resolveAllocation(
  step: Extract<TransactionStep, { type: 'allocation.create' }>,
  results: readonly Result[],
): { readonly command: StepCommand } | Refused {
  const { place } = step
  const network = resolveReference(results, 'network_id', step.networkId, networkId)
  if (isFailure(network)) return network
  if ('ip' in place && place.ip === GATEWAY_OF_STEP && typeof step.networkId === 'object') {
    const ip = resolveReference(results, 'ip', step.networkId, gateway)
    if (isFailure(ip)) return ip
    return { command: { ...step, networkId: network.value, place: { ip: ip.value } } }
  }
  if (!('rangeId' in place)) return { command: { ...step, networkId: network.value, place } }
  const range = resolveReference(results, 'range_id', place.rangeId, rangeId)
  if (isFailure(range)) return range
  return { command: { ...step, networkId: network.value, place: { rangeId: range.value } } }
}

function resolveReference<Value extends string | number>(
  results: readonly Result[],
  field: string,
  valueOrReference: Value | StepReference,
  extractor: Extractor<Value>,
): Resolved<Value> {
  if (typeof valueOrReference !== 'object') return { value: valueOrReference }
  const result = results[valueOrReference.step]
  const refusal = (reason: string) => invalid(field, `step ${valueOrReference.step}`, reason)
  if (result === undefined) return refusal('only an earlier step may be referred to')
  const value = extractor.read(result)
  return value === null ? refusal(`that step does not give ${extractor.description}`) : { value }
}

function gatewayTextOf(result: Result): string | null {
  if (result.type !== 'network') return null
  const { family, subnet } = result.network
  const value = subnet?.gateway ?? null
  return value === null ? null : formatAddress(family, value)
}

function cidrOf(result: Result): string | null {
  switch (result.type) {
    case 'network':
    case 'pool':
      return formatCidr(result.network)
    case 'block':
    case 'allocation': {
      const { family, first, prefixLength } = result.allocation
      return prefixLength === null ? null : formatCidr({ family, first, prefixLength })
    }
    default:
      return null
  }
}
