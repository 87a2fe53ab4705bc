// Names nodes in a sentence.

/** Such as `node 2`, or `nodes 1, 3`. */
export function nodeList(nodeIds: readonly number[]): string {
  return `${nodeIds.length === 1 ? 'node' : 'nodes'} ${nodeIds.join(', ')}`
}
