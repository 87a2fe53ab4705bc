// What a static address may have beyond its MAC: DHCP settings of its own, and further MACs of the same device.

import type { HostSettings } from '../../../lib/index.js'
import type { CustomFields, Image } from '../../declarations/image.js'
import type { AllocationDetails } from '../entities.js'
import { serversIn } from '../references/servers.js'
import { hostOfFields } from './dhcp-fields.js'

export const OTHER_MACS_MAX = 7

type Host = {
  readonly details?: Partial<Pick<AllocationDetails, 'mac' | 'otherMacs' | 'dhcpSettings'>> | null
}

/** null if it has none of its own. */
export function hostSettingsOf({ details }: Host): HostSettings | null {
  return details?.dhcpSettings === undefined ? null : JSON.parse(details.dhcpSettings)
}

/** The settings in an allocation's image in history; null if it had none. */
export function hostSettingsOfImage(image: Image | null): HostSettings | null {
  const fields = Object.entries(image ?? {}).filter(([name]) => name.startsWith('dhcp_'))
  return fields.length === 0 ? null : hostOfFields(Object.fromEntries(fields) as CustomFields)
}

/** The addresses of the routers and servers that the settings name. */
export function serversOf(settings: HostSettings | null): string[] {
  return [...new Set(serversIn(settings ?? {}).map(({ ip }) => ip))]
}

/** All MACs of its device, the first one first. */
export function macsOf({ details }: Host): readonly string[] {
  return details?.mac ? [details.mac, ...(details.otherMacs ?? [])] : []
}

export function macsOfImage({ mac_address, other_macs }: Image): readonly string[] {
  return [mac_address, other_macs].flat().filter(mac => typeof mac === 'string')
}

export function hasMac({ details }: Host, mac: string): boolean {
  return details?.mac === mac || details?.otherMacs?.includes(mac) === true
}

export function shareMac(one: Host, other: Host): boolean {
  return macsOf(one).some(mac => hasMac(other, mac))
}

/** Whether it has settings or further MACs. */
export function hasHostTerms({ details }: Host): boolean {
  return (details?.dhcpSettings ?? details?.otherMacs) !== undefined
}
