// NetBox has a VRRP or anycast address once for each interface. Here it is one shared address, with a holder for each.
import { HOLDERS_MAX } from '../../../ledger/index.js'
import type { Held } from '../../rows.js'
import type { NetboxObject } from './netbox-objects.js'

const SHARED_ROLES = /^(?:vrrp|hsrp|glbp|carp|vip|anycast)$/

/**
 * The first object of an address gets all its holders, and each further one its own. Objects beyond `HOLDERS_MAX` get
 * none, and so remain duplicates.
 * @param keyOf the same for the objects of one address
 */
export function sharedHolders(
  objects: readonly NetboxObject[],
  keyOf: (object: NetboxObject) => string,
): ReadonlyMap<NetboxObject, Held> {
  const groups = new Map<string, NetboxObject[]>()
  for (const object of objects.filter(({ role }) => SHARED_ROLES.test(role?.value ?? ''))) {
    const key = keyOf(object)
    if (!groups.get(key)?.push(object)) groups.set(key, [object])
  }
  const held = new Map<NetboxObject, Held>()
  const taken = new Set<string>()
  const freeNameOf = (object: NetboxObject): string => {
    const { id = `row-${taken.size + 1}`, assigned_object: assigned } = object
    const device = (assigned?.device ?? assigned?.virtual_machine)?.name
    const wanted = device && assigned?.name ? `${device}/${assigned.name}` : id
    const name = taken.has(`netbox/${wanted}`) ? `netbox/${wanted}/${id}` : `netbox/${wanted}`
    taken.add(name)
    return name
  }
  for (const group of groups.values()) {
    if (group.length === 1) continue
    const names = group.slice(0, HOLDERS_MAX).map(freeNameOf)
    for (const [at, name] of names.entries())
      held.set(group[at] as NetboxObject, { shared: true, holders: at === 0 ? names : [name] })
  }
  return held
}
