// DHCP has no actions of its own: a scope is part of its network, and a lease is an allocation. These are its sentences.
import {
  type Change,
  DECLINED,
  dhcpOfImage,
  hostSettingsOfImage,
  type Image,
} from '../../ledger/index.js'

/** @returns null if the action's own sentence fits */
export function dhcpDetails({ action, before, after }: Change): string | null {
  if (after === null) return null
  if (action === 'network.updated') return scopeDetails(before ?? {}, after)
  if (!before?.dhcp && !after.dhcp)
    return action === 'allocation.updated' ? hostDetails(before ?? {}, after) : null
  const { ip, hostname, mac_address: mac } = after
  const client = hostname ? `${hostname} (${mac})` : mac
  switch (action) {
    case 'allocation.created':
      return `Leased ${ip} to ${client}`
    case 'allocation.updated':
    case 'allocation.renewed':
      if (!after.dhcp) return `Made ${ip} static for ${client}`
      return before?.dhcp ? null : `Made ${ip} a DHCP lease of ${client}`
    case 'allocation.released':
      if (after.release_reason === DECLINED)
        return `${client} declined ${ip}, as another device uses it`
      return `Released the lease of ${ip} from ${client}`
    case 'allocation.expired':
      return `The lease of ${ip} to ${client} expired`
    default:
      return null
  }
}

function hostDetails(before: Image, after: Image): string | null {
  const differ = (read: (image: Image) => unknown) =>
    JSON.stringify(read(before)) !== JSON.stringify(read(after))
  const changed = [
    differ(hostSettingsOfImage) && 'DHCP settings',
    differ(image => image.other_macs) && 'further MACs',
  ].filter(Boolean)
  if (changed.length === 0) return null
  const name = after.hostname ? ` (${after.hostname})` : ''
  return `Changed the ${changed.join(' and ')} of ${after.ip}${name}`
}

function scopeDetails(before: Image, after: Image): string | null {
  const [old, scope] = [dhcpOfImage(before), dhcpOfImage(after)]
  if (JSON.stringify(old) === JSON.stringify(scope)) return null
  const [wasOn, isOn] = [old, scope].map(one => one !== null && one.enabled !== false)
  if (wasOn === isOn) return `${scope ? 'Changed' : 'Deleted'} the DHCP settings of ${after.cidr}`
  if (isOn) return `Switched DHCP on for ${after.cidr}`
  return `Switched DHCP off for ${after.cidr}${scope ? ' and kept its settings' : ''}`
}
