// Commands that edit the cluster's address book, its list of members.
import {
  type AnyCommandOf,
  command,
  PLAIN,
  packedByHand,
  plain,
  since,
} from '../../declarations/command.js'
import { NON_VOTER_VERSION, RECOVERY_VERSION } from '../../declarations/command-versions.js'
import { count, flag, maybe, number, optional, text, texts } from '../../declarations/field.js'
import { changes } from '../../declarations/record.js'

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
  /** If absent, a replacement inherits the setting, and any other node votes. */
  readonly voting?: boolean
}
/** Marks a member for removal. If it was going to replace another node, that node stays. */
export type RemoveMemberCommand = {
  readonly type: 'member.remove'
  readonly nodeId: number
  /** Remove it even if that leaves no reachable majority of voters. */
  readonly forced?: true
}

export const memberCommands = {
  genesis: packedByHand<GenesisCommand>(
    0,
    1,
    'cluster',
    plain('clusterId', 'clusterUuid', 'members'),
  ),
  'effects.switch': packedByHand<SwitchEffectsCommand>(21, 2, 'admin', plain('on')),
  /** Ends the wait of automatic choice after a restore or a recovery. Idempotent. */
  'data.confirm': command(361, RECOVERY_VERSION, 'admin', {}),
  'member.add': packedByHand<AddMemberCommand>(15, 1, 'admin', {
    ...plain('nodeId', 'raftAddress', 'apiAddress', 'replaces'),
    inPlace: since(7, PLAIN),
    voting: since(NON_VOTER_VERSION, PLAIN),
  }),
  'member.remove': packedByHand<RemoveMemberCommand>(17, 1, 'admin', {
    nodeId: PLAIN,
    forced: since(2, PLAIN),
  }),
  /** `dataUuid` identifies a data directory. The first one seen is bound to the node id permanently. */
  'member.update': command(16, 1, 'cluster', {
    nodeId: count,
    set: changes({ raftAddress: text, apiAddress: text, dataUuid: text }),
  }),
  /** Cancels a pending removal. If the member was being replaced, its replacement is removed instead. */
  'member.keep': command(20, 2, 'admin', { nodeId: count }),
  /** Promotes or demotes a member. A `forced` demotion proceeds even if it leaves no reachable majority. */
  'member.set-voting': command(321, NON_VOTER_VERSION, 'admin', {
    nodeId: count,
    voting: flag,
    forced: flag,
  }),
  /** Proposed by the leader once a leaving node is out of the Raft configuration. Its id is never reused. */
  'member.forget': command(18, 1, 'cluster', { nodeId: count }),
  /** One invitation for each hash of a secret. */
  'invitation.create': command(276, 15, 'admin', {
    hashes: texts,
    replaces: maybe(count),
    voting: since(NON_VOTER_VERSION, optional(flag)),
  }),
  /** Adds the newcomer under the next id. The node that checked the secret proposes it. Idempotent for one nonce. */
  'invitation.use': command(277, 15, 'cluster', {
    hash: text,
    nonceHash: text,
    raftAddress: text,
    apiAddress: text,
  }),
  'invitation.revoke': command(278, 15, 'admin', { id: text }),
  /** Proposed by the leader: ends the invitations whose hour is over, and forgets old ones. */
  'invitation.end': command(279, 15, 'cluster', {}),
  /** A node has sent a backup of the state at that index and time, or a client has found that it would restore. */
  'backup.note': command(282, 17, 'admin', {
    index: count,
    timeMs: number,
    nodeId: count,
    isChecked: flag,
  }),
}

export type MemberCommand = Extract<
  AnyCommandOf<typeof memberCommands>,
  { type: `member.${string}` }
>

export type ClusterMember = {
  readonly nodeId: number
  readonly raftAddress: string
  readonly apiAddress: string
  /** Generated once per data directory. */
  readonly dataUuid: string
}

/** First command of every cluster: creates its identity. Idempotent. */
export type GenesisCommand = {
  readonly type: 'genesis'
  readonly clusterId: number
  readonly clusterUuid: string
  readonly members: readonly ClusterMember[]
}

/** Turns automatic effects (expiry, pruning, mail, webhooks) on or off. Idempotent. */
export type SwitchEffectsCommand = { readonly type: 'effects.switch'; readonly on: boolean }
