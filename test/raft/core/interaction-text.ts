// Formats and parses entries, node states and follower progress in etcd-io/raft's text notation.
import type { Entry, RaftNodeStatus } from '../../../src/raft/core/index.js'
import { isVoter } from '../../../src/raft/core/membership.js'
import { decodeMembershipChange } from '../../../src/raft/core/membership-codec.js'

const changeLetters = { voter: 'v', learner: 'l', remove: 'r', update: 'u' } as const

export const roleNames = {
  follower: 'StateFollower',
  'pre-candidate': 'StatePreCandidate',
  candidate: 'StateCandidate',
  leader: 'StateLeader',
} as const

const progressNames = {
  probe: 'StateProbe',
  replicate: 'StateReplicate',
  snapshot: 'StateSnapshot',
} as const

/** term/index, kind and content. etcd's two membership change formats are treated as one. */
export function describeEntry({ term, index, kind, data }: Entry): string {
  const position = `${term}/${index}`
  if (kind !== 'membership') return `${position} EntryNormal "${new TextDecoder().decode(data)}"`
  const { changes } = decodeMembershipChange(data)
  const words = changes.map(({ type, nodeId }) => ` ${changeLetters[type]}${nodeId}`)
  return `${position} EntryConfChange${words.join('')}`
}

/** Converts an entry printed by etcd to the form of `describeEntry`; null if the line is not an entry. */
export function parseEtcdEntry(line: string): string | null {
  const text = line.trim()
  if (!/^\d+\/\d+ Entry/.test(text)) return null
  return text.replace(/ EntryConfChange(V2)?/, ' EntryConfChange')
}

export function indexOf(entryText: string): number {
  return Number(/^\d+\/(\d+)/.exec(entryText)?.[1])
}

export function describeState(status: RaftNodeStatus): string {
  const { nodeId, role, term, leaderId, membership } = status
  const voterLabel = isVoter(membership, nodeId) ? 'Voter' : 'Non-Voter'
  return `${nodeId}: ${roleNames[role]} (${voterLabel}) Term:${term} Lead:${leaderId}`
}

/** Each follower's replication state, match index and next index. */
export function describeProgress({ progress }: RaftNodeStatus): string[] {
  return progress.map(({ nodeId, state, match, next, learner }) => {
    return `${nodeId}: ${progressNames[state]} match=${match} next=${next}${learner ? ' learner' : ''}`
  })
}

/** Strips from etcd's progress line the flags that our core lacks. Their effects show in match and next. */
export function parseEtcdProgress(line: string): string {
  return line.replace(/ (paused|inactive|pendingSnap=\d+|inflight=\d+(\[full\])?)/g, '')
}
