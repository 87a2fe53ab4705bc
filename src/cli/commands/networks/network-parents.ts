// Where `ipam network add` takes the next free child from: one parent, the first of several, or a filter.
import { type Command, Option } from 'commander'
import type { Api, Client } from '../../../client/index.js'
import { resolveNetworkIds } from '../../names.js'
import {
  addressFamily,
  type Family,
  gathered,
  prefixLength,
  tagFilter,
  wholeNumber,
} from '../../parse.js'
import { LABELS } from './network-fields.js'

export type ParentOptions = {
  readonly vrf?: string
  readonly parent?: readonly string[]
  readonly prefixLength?: number
  readonly parentTenant?: string
  readonly parentSite?: string
  readonly parentRole?: string
  readonly parentStatus?: string
  readonly parentTags?: string
  readonly parentVlan?: number
  readonly parentWithin?: string
  readonly family?: Family
}

export function withParentOptions(command: Command): Command {
  command
    .option(
      '--vrf <name>',
      "VRF of the network (default: default); with --parent, the parent's VRF",
    )
    .option(
      '--parent <id|cidr>',
      'allocate the next free subnet of this network; if repeated, of the first with free space',
      gathered,
    )
    .option(
      '--prefix-length <n>',
      'prefix length of the new subnet, such as 26 or /26',
      prefixLength,
    )
  const heading = 'Instead of --parent, use the first matching network with free space:'
  for (const option of [
    ...LABELS.map(label => new Option(`--parent-${label} <name>`, `with this ${label}`)),
    new Option('--parent-tags <a,b>', 'with any of these tags').argParser(tagFilter),
    new Option('--parent-vlan <number>', 'in this VLAN').argParser(wholeNumber),
    new Option('--parent-within <id|cidr>', 'inside this parent network, at any depth'),
    new Option('--family <4|6>', 'of this address family').argParser(addressFamily),
  ])
    command.addOption(option.conflicts('parent').helpGroup(heading))
  return command
}

/** @throws RefusedError */
export async function parentFieldsOf(
  client: Client,
  options: ParentOptions,
): Promise<Pick<Api.NewNetwork, 'vrf' | 'parent' | 'parents' | 'network_filter'>> {
  const { vrf, parent: names = [] } = options
  const filter = {
    tenant: options.parentTenant,
    site: options.parentSite,
    role: options.parentRole,
    status: options.parentStatus,
    tags: options.parentTags,
    vlan_id: options.parentVlan,
    parent: options.parentWithin,
    family: options.family,
  }
  if (Object.values(filter).some(value => value !== undefined))
    return { network_filter: { ...filter, vrf } }
  const ids = await resolveNetworkIds(client, names, vrf)
  return {
    ...(ids.length > 1 ? { parents: ids } : { parent: ids[0] }),
    // If a parent is given as a CIDR, --vrf only says where to look it up. The child gets its parent's VRF.
    vrf: names.some(name => name.includes('/')) ? undefined : vrf,
  }
}
