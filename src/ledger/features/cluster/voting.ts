// Says which members are meant to vote. The Raft configuration may lag behind this.

import type { Member } from '../../core/entities.js'

/** Whether the member will be a voter once all pending changes are complete. */
export function shouldVote({ leaving, nonVoting }: Pick<Member, 'leaving' | 'nonVoting'>): boolean {
  return leaving !== true && nonVoting !== true
}

/** The setting of a new member: the one requested, or else that of the member it replaces. The default is to vote. */
export function joinsAsVoter(
  request: { readonly voting?: boolean | undefined; readonly replaces: number | null },
  members: readonly Member[],
): boolean {
  const replaced = members.find(({ nodeId }) => nodeId === request.replaces)
  return request.voting ?? replaced?.nonVoting !== true
}
