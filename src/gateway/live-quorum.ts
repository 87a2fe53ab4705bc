// Checks whether a set of voters would have a live quorum, as seen by the leader. Used when a membership change is
// requested, and again when it is carried out.

/** A set of voters of which no majority is live. */
export type QuorumRisk = { readonly voters: readonly number[]; readonly live: readonly number[] }

/** Returns null if a majority of the voters is live. */
export function quorumRisk(
  voters: readonly number[],
  isActive: (nodeId: number) => boolean,
): QuorumRisk | null {
  const live = voters.filter(isActive)
  return live.length > voters.length / 2 ? null : { voters, live }
}

/** The quorum risk of removing a node; null if there is none or the node is not a voter. */
export function quorumRiskOfRemoving(
  removedId: number,
  voters: readonly number[],
  isActive: (nodeId: number) => boolean,
): QuorumRisk | null {
  if (!voters.includes(removedId)) return null
  const remaining = voters.filter(nodeId => nodeId !== removedId)
  return quorumRisk(remaining, isActive)
}

/** For example: `the voters would be 1, 2, and the leader can reach only 1 of them: no majority` */
export function describeRisk({ voters, live }: QuorumRisk): string {
  if (voters.length === 0) return 'the cluster would have no voter'
  const reachable = live.length === 0 ? 'none' : `only ${live.join(', ')}`
  return `the voters would be ${voters.join(', ')}, and the leader can reach ${reachable} of them: no majority`
}
