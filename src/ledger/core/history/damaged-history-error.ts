// Tells damage on one node from history that was pruned on all of them.

/** A stored change cannot be read. Other nodes have their own copies. */
export class DamagedHistoryError extends Error {
  override readonly name = 'DamagedHistoryError'
}
