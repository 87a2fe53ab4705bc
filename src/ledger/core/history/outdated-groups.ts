// Tells the groups of networks about the changes that the address space does not see itself.
import type { AddressSpace } from '../../space/networks/address-space.js'
import type { Change } from './change.js'

export function outdateGroups(
  space: AddressSpace,
  change: Pick<Change, 'entity' | 'entityId' | 'before' | 'after'>,
): void {
  const { entity, entityId, before, after } = change
  // The address space sees a new allocation itself.
  if (entity === 'allocation' && before !== null) {
    const node = space.node(Number(after?.network_id))
    if (node !== null) space.groups.usageChanged(node)
  } else if (entity === 'number') {
    for (const node of space.vlans.linkedTo(entityId)) space.groups.descriptionChanged(node)
  } else if (
    entity === 'tag' ||
    (before !== null && (entity === 'vrf' || entity === 'number-pool'))
  ) {
    // No network refers to a new VRF or pool yet, whereas a new tag may name a label that is in use.
    space.groups.allDescriptionsChanged()
  }
}
