// The network settings that a person needs to configure a host: prefix length, gateway, VLAN and site.
import type { Api } from '../client/index.js'
import { isHumanReadable, type Output } from './output/output.js'

/** Scripts parse the text that goes to a pipe or file, so only terminals get the settings. */
export function showsHostNetwork(output: Output): boolean {
  return isHumanReadable(output) && output.columns !== null
}

/** Leaves out what is not set. */
export function hostNetworkFields(network: Api.Network | undefined): Record<string, string> {
  if (network === undefined || network.outside) return {}
  const { cidr, gateway, vlan_id: vlanId, vlan } = network
  const site = network.site ?? network.inherited?.site
  return {
    network: cidr.includes(':') ? cidr : `${cidr} (netmask ${netmaskOf(cidr)})`,
    ...(gateway && { gateway }),
    ...(vlanId && { vlan: vlan?.name ? `${vlanId} (${vlan.name})` : String(vlanId) }),
    ...(site && { site }),
  }
}

function netmaskOf(cidr: string): string {
  const mask = 2 ** 32 - 2 ** (32 - Number(cidr.split('/')[1]))
  return [24, 16, 8, 0].map(shift => (mask >>> shift) & 255).join('.')
}
