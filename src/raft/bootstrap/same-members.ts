// Compares two bootstrap records (lists of a cluster's initial members). Nodes with equal records belong to the same
// cluster.
import type { BootstrapMember } from '../data-directory/identity.js'

export function sameMembers(
  left: readonly BootstrapMember[],
  right: readonly BootstrapMember[],
): boolean {
  return (
    left.length === right.length &&
    left.every((member, index) => {
      const other = right[index]
      return (
        member.nodeId === other?.nodeId &&
        member.dataUuid === other.dataUuid &&
        member.raftAddress === other.raftAddress &&
        member.apiAddress === other.apiAddress
      )
    })
  )
}
