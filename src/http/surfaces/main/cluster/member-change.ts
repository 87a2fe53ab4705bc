// Reports the progress of the pending membership change.

import { Type } from '@sinclair/typebox'
import type { ChangeAction, Member } from '../../../../ledger/index.js'
import type { ChangeRow, LeaderView } from '../../../../service/index.js'
import { timestampOrNull } from '../../../answer/timestamps.js'
import { view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'

/** The history actions that start a membership change. */
const REQUEST_ACTIONS: readonly ChangeAction[] = [
  'member.added',
  'member.leaving',
  'member.changed',
]
/** Timeout, so that the status endpoint responds even if history search is unavailable. */
const SEARCH_TIMEOUT_MS = 500
const REQUESTS_SEARCHED_MAX = 20

type PendingChange = {
  /** The member that is joining or leaving. */
  readonly member: Member
  /** The member that is joining; undefined if one is being removed without a replacement. */
  readonly newcomer: Member | undefined
  /** The newcomer's replication progress, as the leader sees it. */
  readonly peer: LeaderView['progress'][number] | undefined
  /** The history entry that started the change. */
  readonly request: ChangeRow | null
  readonly leader: LeaderView | null
}

/** The response object. Each field is a pair: its schema, and a function that computes its value. */
export const MemberChange = view<PendingChange>(
  'MemberChange',
  {
    kind: [Type.String({ enum: ['add', 'replace', 'remove'] }), kindOf],
    node_id: [
      Type.Integer({ description: 'The node that joins or leaves.' }),
      ({ member }) => member.nodeId,
    ],
    replaces: [Type.Integer({ nullable: true }), ({ member }) => member.replaces ?? null],
    since: [
      Type.String({ nullable: true }),
      ({ request }) => timestampOrNull(request?.timeMs ?? null),
    ],
    by: [
      Type.String({ nullable: true, description: 'Who asked for it.' }),
      ({ request }) => request?.origin.actor ?? null,
    ],
    done: [
      Type.Integer({ nullable: true, description: 'Log entries that the new node has.' }),
      ({ peer }) => peer?.match ?? null,
    ],
    of: [
      Type.Integer({ nullable: true, description: 'Total log entries.' }),
      ({ newcomer, leader }) => (newcomer === undefined ? null : (leader?.lastIndex ?? null)),
    ],
  },
  {
    nullable: true,
    description: 'The change in progress; null if none. A promotion counts as `add`.',
  },
)

function kindOf({ newcomer }: PendingChange): 'add' | 'replace' | 'remove' {
  if (newcomer === undefined) return 'remove'
  return newcomer.replaces === undefined ? 'add' : 'replace'
}

/** null when no change is under way. */
export async function presentMemberChange(call: Call, leader: LeaderView | null) {
  const members = call.view.reads.cluster()?.members ?? []
  const { voters } = call.app.raft.status().membership
  const learners = members.filter(
    ({ nodeId, leaving }) => leaving !== true && !voters.includes(nodeId),
  )
  // A non-voter remains a learner, so it has joined once it has connected and has no member left to replace.
  const newcomer =
    learners.find(({ nonVoting }) => !nonVoting) ??
    learners.find(({ dataUuid, replaces }) => dataUuid === null || replaces !== undefined)
  const member = newcomer ?? members.find(({ leaving }) => leaving === true)
  if (member === undefined) return null
  const peer = leader?.progress.find(({ nodeId }) => nodeId === newcomer?.nodeId)
  const request = await requestFor(call, member)
  return MemberChange.toObject({ member, newcomer, peer, request, leader })
}

/** The history entry that started the change, or null if it is not found in time. */
async function requestFor(call: Call, { nodeId }: Member): Promise<ChangeRow | null> {
  const noFilters = { userId: null, entities: null, address: null, fromMs: null, beforeMs: null }
  const query = { ...noFilters, actions: REQUEST_ACTIONS, skip: 0, limit: REQUESTS_SEARCHED_MAX }
  try {
    const { searchIndex } = call.view
    const { rows } = await searchIndex.changes(query, AbortSignal.timeout(SEARCH_TIMEOUT_MS))
    return (
      rows
        .filter(startsChange)
        .find(({ before, after }) => (after ?? before)?.node_id === nodeId) ?? null
    )
  } catch {
    return null
  }
}

/** Of the updates to a member, only a promotion starts a change that is reported here. */
function startsChange({ action, before, after }: ChangeRow): boolean {
  return action !== 'member.changed' || (before?.voting === false && after?.voting !== false)
}
