// The options that `ipam network add` and `edit` share, and the fields that they set.
import type { Command } from 'commander'
import { type Api, type Client, RefusedError } from '../../client/index.js'
import { textOrNull, wholeNumber } from '../parse.js'
import { type DetailOptions, detailsOf, withDetailOptions } from './details.js'

export const LABELS = ['tenant', 'site', 'role', 'status'] as const

export type LabelOptions = { readonly [Label in (typeof LABELS)[number]]?: string }
export type NetworkOptions = DetailOptions &
  LabelOptions & {
    readonly holdHours?: number
    readonly gateway?: string
    readonly gatewayName?: string
    readonly vlan?: string
    readonly location?: string
    readonly allUsable?: boolean
  }

export function withNetworkOptions(command: Command): Command {
  return withDetailOptions(command)
    .option('--gateway <address>')
    .option('--gateway-name <name>', 'host name of the gateway')
    .option('--vlan <vlan>', 'a number; or a VLAN of a pool: its name, POOL/NUMBER or num-4')
    .option('--tenant <name>')
    .option('--site <name>')
    .option('--role <name>')
    .option('--status <status>', 'container, active, reserved or deprecated')
    .option('--location <text>')
    .option('--hold-hours <n>', 'do not reuse a released address for this many hours', wholeNumber)
    .option('--all-usable', 'hand out the first and last address too')
}

export async function networkFieldsOf(client: Client, options: NetworkOptions) {
  return {
    ...(await detailsOf(client, 'subnet', options)),
    ...(await vlanFieldsOf(client, options.vlan)),
    gateway: textOrNull(options.gateway),
    gateway_name: textOrNull(options.gatewayName),
    tenant: textOrNull(options.tenant),
    site: textOrNull(options.site),
    role: textOrNull(options.role),
    status: textOrNull(options.status),
    location: textOrNull(options.location),
    hold_hours: options.holdHours,
    all_usable: options.allUsable,
  }
}

/** @throws RefusedError unless the text is a number or names exactly one VLAN */
async function vlanFieldsOf(
  client: Client,
  text: string | undefined,
): Promise<Pick<Api.NetworkPatch, 'vlan' | 'vlan_id'>> {
  if (text === undefined) return {}
  if (/^\d*$/.test(text)) return { vlan_id: text === '' ? null : Number(text) }
  return { vlan: (await findVlan(client, text)).id }
}

/** @throws RefusedError unless the text names exactly one VLAN */
export async function findVlan(client: Client, text: string): Promise<Api.NumberClaim> {
  const found = (await readVlans(client)).filter(({ id, name, value, pool_name: pool }) =>
    [id, name, value, `${pool}/${value}`, `${pool}/${name}`].includes(text),
  )
  const [vlan, ...others] = found
  if (vlan === undefined)
    throw new RefusedError(404, `no pool has handed out a VLAN ${text}; see ipam vlan list`)
  if (others.length === 0) return vlan
  const matches = found.map(({ pool_name, value }) => `${pool_name}/${value}`).join(', ')
  throw new RefusedError(409, `there are several VLANs ${text}: ${matches}; give one of these`)
}

export async function readVlans(client: Client): Promise<Api.NumberClaim[]> {
  const vlans: Api.NumberClaim[] = []
  for (const { name } of await client.fetchAllPages('/api/v1/number-pools', { kind: 'vlan' })) {
    const path = '/api/v1/number-pools/{name}/allocations'
    vlans.push(...(await client.call({ method: 'GET', path, params: { name } })))
  }
  return vlans
}
