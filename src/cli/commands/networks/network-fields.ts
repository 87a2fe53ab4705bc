// The options that `ipam network add` and `edit` share, and the fields that they set.
import { type Command, Option } from 'commander'
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import { textOrNull, wholeNumber } from '../../parse.js'
import { type DetailOptions, detailsOf, withDetailOptions } from '../details.js'
import { readVlansCalled } from '../pools/vlan-lookup.js'

export const LABELS = ['tenant', 'site', 'role', 'status'] as const

export type LabelOptions = { readonly [Label in (typeof LABELS)[number]]?: string }
export type NetworkOptions = DetailOptions &
  LabelOptions & {
    readonly name?: string
    readonly holdHours?: number
    readonly gateway?: string
    readonly gatewayName?: string
    readonly vlan?: string
    readonly location?: string
    readonly allUsable?: boolean
  }

export function withNetworkOptions(command: Command): Command {
  return withDetailOptions(command)
    .addOption(
      new Option(
        '--name <text>',
        'the same as --description, which the console calls Name',
      ).conflicts('description'),
    )
    .option('--gateway <address>', 'gateway: an address, or the word first or last')
    .option('--gateway-name <name>', 'host name of the gateway')
    .option(
      '--vlan <vlan>',
      'a VLAN number, or a VLAN from a pool: its name, POOL/NUMBER or an id such as num-4',
    )
    .option('--tenant <name>')
    .option('--site <name>')
    .option('--role <name>')
    .option('--status <status>', 'container, active, reserved or deprecated')
    .option('--location <text>')
    .option(
      '--hold-hours <n>',
      'address hold (quarantine): do not reuse a released address for this many hours',
      wholeNumber,
    )
    .option('--all-usable', 'allow the first and last address to be allocated')
}

/** Asked only if several VLANs have the name. */
export type SiteFinder = () => Promise<string | undefined>

/** @param findSite gives the site that the network has or inherits, unless --site does */
export async function networkFieldsOf(
  client: Client,
  options: NetworkOptions,
  findSite: SiteFinder,
) {
  const details = options.name === undefined ? options : { ...options, description: options.name }
  return {
    ...(await detailsOf(client, 'subnet', details)),
    ...(await vlanFieldsOf(client, options.vlan, async () => options.site || findSite())),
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
  findSite: SiteFinder,
): Promise<Pick<Api.NetworkPatch, 'vlan' | 'vlan_id'>> {
  if (text === undefined) return {}
  if (/^\d*$/.test(text)) return { vlan_id: text === '' ? null : Number(text) }
  return { vlan: (await findVlan(client, text, findSite)).id }
}

/** Of several with that name, those of the site count. @throws RefusedError unless exactly one is left */
export async function findVlan(
  client: Client,
  text: string,
  findSite?: SiteFinder,
): Promise<Api.NumberClaim> {
  const found = await readVlansCalled(client, text)
  const [vlan, ...others] = found
  if (vlan === undefined)
    throw new RefusedError(404, `no pool has allocated a VLAN ${text}; see ipam vlan list`)
  if (others.length === 0) return vlan
  const pools = await poolsOfSite(client, await findSite?.())
  const [ofSite, another] = found.filter(({ pool_name: pool }) => pools.includes(pool))
  if (ofSite !== undefined && another === undefined) return ofSite
  const matches = found.map(({ pool_name, value }) => `${pool_name}/${value}`).join(', ')
  throw new RefusedError(409, `there are several VLANs ${text}: ${matches}; give one of these`)
}

/** The names of its VLAN pools. */
export async function poolsOfSite(client: Client, site: string | undefined): Promise<string[]> {
  if (site === undefined) return []
  const pools = await client.fetchAllPages('/api/v1/number-pools', { kind: 'vlan', site })
  return pools.map(({ name }) => name)
}
