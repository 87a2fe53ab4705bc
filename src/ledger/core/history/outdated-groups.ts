// Tells the groups of networks about the changes that the address space does not see itself.
import type { AddressSpace } from '../../space/networks/address-space.js'
import { labelKeys } from '../../space/networks/tag-forms.js'
import type { Change } from './change.js'

type Described = Pick<Change, 'entity' | 'entityId' | 'before' | 'after'>

export function outdateGroups(space: AddressSpace, change: Described): void {
  const { entity, entityId, before, after } = change
  // The address space sees a new allocation itself.
  if (entity === 'allocation' && before !== null) {
    const node = space.node(Number(after?.network_id))
    if (node !== null) space.groups.usageChanged(node)
  } else if (entity === 'number') {
    for (const node of space.vlans.linkedTo(entityId)) space.groups.descriptionChanged(node)
  } else if (mayChangeAnyDescription(change)) space.groups.allDescriptionsChanged()
}

/** No network refers to a new VRF or pool yet, whereas a new tag may name a label that is in use. */
function mayChangeAnyDescription({ entity, before, after }: Described): boolean {
  if (entity === 'tag') return [before, after].some(tag => isLabel(String(tag?.name)))
  if (entity === 'vrf') return before !== null && after !== null && before.name !== after.name
  return entity === 'number-pool' && after === null
}

function isLabel(tag: string): boolean {
  return labelKeys.some(key => tag.startsWith(`${key}=`))
}
