// Judges the answers of a state comparison. An answer has the form `tag:hash`, and only equal tags are comparable.

const DAMAGED = ' (damaged, node '

/** A node that has found damage in its own state appends this to its hash. */
export function damageMark(nodeId: number): string {
  return `${DAMAGED}${nodeId})`
}

/** The nodes that have answered, by hash. */
export function groupsOf(answers: ReadonlyMap<number, string | null>): Map<string, number[]> {
  const groups = new Map<string, number[]>()
  for (const [nodeId, hash] of answers) {
    if (hash !== null) groups.set(hash, [...(groups.get(hash) ?? []), nodeId])
  }
  return groups
}

export function majorityHashOf(
  groups: ReadonlyMap<string, readonly number[]>,
  voters: readonly number[],
): string | null {
  // A learner does not count: it may have copied its state from the very node that is wrong.
  const majority = [...groups].find(
    ([, group]) => group.filter(nodeId => voters.includes(nodeId)).length > voters.length / 2,
  )
  return majority?.[0] ?? null
}

/** Nodes whose state differs from that of a majority of the voters with the same tag. */
export function divergedNodes(
  groups: ReadonlyMap<string, readonly number[]>,
  voters: readonly number[],
): number[] {
  const majorityHash = majorityHashOf(groups, voters)
  // A sole voter is a majority by itself. If it is damaged, its non-voters may hold the only sound copies.
  if (majorityHash === null || majorityHash.includes(DAMAGED)) return []
  const others = [...groups].filter(
    // A node that has the majority's state, and has marked it as damaged, must stay: only it reports the damage.
    ([hash]) => !hash.startsWith(majorityHash) && tagOf(hash) === tagOf(majorityHash),
  )
  return others.flatMap(([, group]) => group)
}

/** Compares hashes within each tag only, since nodes have different tags during an upgrade. */
export function hasMismatch(groups: ReadonlyMap<string, readonly number[]>): boolean {
  return new Set([...groups.keys()].map(tagOf)).size < groups.size
}

function tagOf(hash: string): string {
  return hash.slice(0, hash.indexOf(':'))
}
