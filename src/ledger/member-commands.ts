// Commands that edit the cluster's address book, its list of members.
import { type AnyCommandOf, command } from './records/command.js'
import { count, text } from './records/field.js'
import { changes } from './records/record.js'

/** The most nodes that the address book may list. */
export const MEMBERS_MAX = 64
/** The most removed node ids to remember. At the limit, further removals are refused. */
export const REMOVED_MEMBERS_MAX = 1000

/**
 * Adds a member.
 * Like all `member` commands it only edits the address book; the leader then updates the Raft configuration to match.
 */
export type AddMemberCommand = {
  readonly type: 'member.add'
  readonly nodeId: number
  readonly raftAddress: string
  /** If empty, it is learned from the node on first contact. */
  readonly apiAddress: string
  /** The member it replaces, or null. */
  readonly replaces: number | null
  /** Reuses the address of the replaced member, whose disk was lost. Since command version 7. */
  readonly inPlace?: true
}
/** Marks a member for removal. If it was going to replace another node, that node stays. */
export type RemoveMemberCommand = {
  readonly type: 'member.remove'
  readonly nodeId: number
  /** Remove it even if that leaves no reachable majority of voters. */
  readonly forced?: true
}

/** The arguments of `command` are its code in the log, the command version that introduced it, and its fields. */
export const memberCommands = {
  /** `dataUuid` identifies a data directory. The first one seen is bound to the node id permanently. */
  'member.update': command(16, 1, {
    nodeId: count,
    set: changes({ raftAddress: text, apiAddress: text, dataUuid: text }),
  }),
  /** Cancels a pending removal. If the member was being replaced, its replacement is removed instead. */
  'member.keep': command(20, 2, { nodeId: count }),
  /** Proposed by the leader once a leaving node is out of the Raft configuration. Its id is never reused. */
  'member.forget': command(18, 1, { nodeId: count }),
}

export type MemberCommand =
  | AddMemberCommand
  | RemoveMemberCommand
  | AnyCommandOf<typeof memberCommands>
