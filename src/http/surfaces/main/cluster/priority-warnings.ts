// Warns that `raft.priority` will reverse a leadership transfer.
import type { Warning } from '../../../../ledger/index.js'
import type { Service } from '../../../../service/index.js'

const ANSWER_TIMEOUT_MS = 1_000

/** The priorities of the voters that answer in time. */
export async function votersPriorities(service: Service): Promise<ReadonlyMap<number, number>> {
  const { voters } = service.raft.status().membership
  const factsById = await service.memberFacts(voters, ANSWER_TIMEOUT_MS)
  return new Map(
    [...factsById].flatMap(([id, { priority }]) =>
      priority === undefined ? [] : [[id, priority]],
    ),
  )
}

export function priorityWarnings(
  leader: number,
  priorities: ReadonlyMap<number, number>,
): Warning[] {
  const leaderPriority = priorities.get(leader)
  // The leader did not answer in time.
  if (leaderPriority === undefined) return []
  return [...priorities]
    .filter(([, priority]) => priority > leaderPriority)
    .sort(([, left], [, right]) => right - left)
    .slice(0, 1)
    .map(([preferred]) => ({ code: 'leader-not-preferred', leader, preferred }))
}
