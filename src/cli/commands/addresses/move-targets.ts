// Where `ipam move` takes hosts: one place, or one for each family.
import type { Client } from '../../../client/index.js'
import { UsageError } from '../../errors.js'
import { findRange, readNetwork, resolveNetworkId } from '../../names.js'
import { cidrHolds, readNetworkAround } from '../../network-around.js'
import { type Family, familyOf } from '../../parse.js'

export type TargetOptions = {
  readonly ip?: string
  readonly network?: readonly string[]
  readonly range?: string
  readonly vrf?: string
  readonly toVrf?: string
}

export type Target = {
  readonly body:
    | { ip: string; vrf: string | undefined }
    | { network_id: string }
    | { range_id: string }
  readonly family: Family
  /** undefined = the host's own */
  readonly vrf: string | undefined
  /** undefined if only an address was given. */
  readonly networkId: string | undefined
}

/** @throws UsageError, RefusedError */
export async function findTargets(
  client: Client,
  options: TargetOptions,
): Promise<[Target] | [Target, Target]> {
  const [network, second, third] = options.network ?? []
  if (second === undefined) return [await findTarget(client, options, network)]
  if (third !== undefined || (options.ip ?? options.range) !== undefined)
    throw new UsageError('--network may be given once, or alone once for each family')
  const one = await findTarget(client, options, network)
  const other = await findTarget(client, options, second)
  if (one.family === other.family)
    throw new UsageError('--network may be given only once for each family')
  return [one, other]
}

async function findTarget(
  client: Client,
  options: TargetOptions,
  network: string | undefined,
): Promise<Target> {
  const { ip, range, toVrf } = options
  const scope = { network, vrf: toVrf ?? options.vrf }
  if (range !== undefined) {
    const { id, first, vrf, network_id: networkId } = await findRange(client, range, scope)
    return { body: { range_id: id }, family: familyOf(first), vrf, networkId }
  }
  if (network === undefined) return addressTarget(ip ?? '', toVrf, undefined)
  const { id, cidr, vrf } = await readNetwork(
    client,
    await resolveNetworkId(client, network, scope.vrf),
  )
  if (ip === undefined) return networkTarget({ id, cidr, vrf })
  if (!cidrHolds(cidr, ip)) throw new UsageError(`${ip} is not an address of ${cidr}`)
  return addressTarget(ip, vrf, id)
}

function addressTarget(ip: string, vrf: string | undefined, networkId?: string): Target {
  return { body: { ip, vrf }, family: familyOf(ip), vrf, networkId }
}

function networkTarget({ id, cidr, vrf }: Record<'id' | 'cidr' | 'vrf', string>): Target {
  return { body: { network_id: id }, family: familyOf(cidr), vrf, networkId: id }
}

export type Counterpart = { readonly target: Target; readonly cidr: string }

/**
 * The other family's network on the target's VLAN.
 * @param hostVrf where an address is looked up, if the target names no VRF
 * @returns why there is not exactly one, as a clause
 */
export async function findCounterpart(
  client: Client,
  { body, family, vrf, networkId }: Target,
  hostVrf: string,
): Promise<Counterpart | string> {
  const network =
    'ip' in body
      ? await readNetworkAround(client, vrf ?? hostVrf, body.ip)
      : await readNetwork(client, networkId ?? '')
  if (network === undefined) return 'the address lies in no network'
  if (!network.vlan_id) return `${network.cidr} has no VLAN`
  const path = '/api/v1/networks/{id}/other-family'
  const found = await client.call({ method: 'GET', path, params: { id: network.id } })
  const active = found.filter(({ status }) => status === undefined)
  const [only, another] = active
  if (only !== undefined && another === undefined)
    return { target: networkTarget(only), cidr: only.cidr }
  const kind = `IPv${family === 4 ? 6 : 4} network`
  const cidrs = active.map(({ cidr }) => cidr).join(', ')
  const count = only === undefined ? `no active ${kind}` : `several ${kind}s: ${cidrs}`
  return `VLAN ${network.vlan_id} of ${network.cidr} has ${count}`
}
