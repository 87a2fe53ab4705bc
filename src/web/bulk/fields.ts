// The fields that a bulk edit can set.
import type { TextKey } from '../ui/i18n'
import type { Kind } from './selection'

/** For each type of row: [API field name, translation key of its label]. */
export const fields: Record<Kind, readonly (readonly [name: string, label: TextKey])[]> = {
  address: [
    ['assigned_to', 'owner'],
    ['device_type', 'type'],
    ['location', 'place'],
    ['description', 'description'],
  ],
  network: [
    ['site', 'site'],
    ['role', 'role'],
    ['tenant', 'tenant'],
    ['status', 'networkStatus'],
    ['description', 'name'],
    ['vlan_id', 'vlan'],
    ['location', 'place'],
  ],
}
