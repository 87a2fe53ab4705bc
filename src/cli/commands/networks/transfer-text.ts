// What a split or merge does to the gateway, the VLAN, the labels and the hold time, as lines of a preview.
import type { Api } from '../../../client/index.js'

const settingNames = {
  gateway: 'gateway',
  vlan_id: 'VLAN',
  tenant: 'tenant',
  site: 'site',
  role: 'role',
  hold_hours: 'hold time in hours',
} as const

/** Such as `gateway 10.0.0.254 -> none`, for each setting that changes. */
export function settingChanges({ from, to }: Api.NetworkTransfer): string[] {
  return (Object.keys(settingNames) as (keyof typeof settingNames)[])
    .filter(name => from[name] !== to[name])
    .map(name => `${settingNames[name]} ${from[name] ?? 'none'} -> ${to[name] ?? 'none'}`)
}
