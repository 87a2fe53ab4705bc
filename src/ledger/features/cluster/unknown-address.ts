// The placeholder that is recorded for a member after another member has taken over its Raft address.
import type { Member } from '../../core/entities.js'

/** `member.update` requires an address that is unique and not empty. Names in `.invalid` never resolve (RFC 6761). */
export function unknownAddressOf(nodeId: number): string {
  return `unknown-${nodeId}.invalid:1`
}

/** The member's recorded Raft address, or '' if it has none. */
export function knownAddressOf({ nodeId, raftAddress }: Member): string {
  return raftAddress === unknownAddressOf(nodeId) ? '' : raftAddress
}
