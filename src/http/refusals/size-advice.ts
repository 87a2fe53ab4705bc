// Tells a client how to split a change that would add too many bytes to the audit log.

/** @param command the type of the refused command */
export function adviceOnParts(command: string): string {
  switch (command) {
    case 'site.delete':
    case 'network.delete-with-contents':
      return 'First delete some of its networks with their contents, or release some of its addresses.'
    case 'site.rename':
      return 'First remove the label from addresses and subnets that inherit it anyway.'
    case 'network.move':
      return 'Put its addresses into smaller networks with all_usable, move those one at a time, and create the network again in the other VRF.'
    case 'network.create':
    case 'network.resize':
    case 'network.split':
    case 'network.merge':
    case 'network.delete':
    case 'subnet.create':
    case 'region.create':
      return 'First create smaller networks with all_usable, each of which takes over some of the addresses.'
    case 'region.retire':
    case 'pool.delete':
    case 'number-pool.delete':
      return 'First release some of its contents.'
    default:
      return 'Change fewer objects at a time, or shorten their custom fields first.'
  }
}
