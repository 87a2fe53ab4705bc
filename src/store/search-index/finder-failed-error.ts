// The search index could not be built or updated. The node tries again by itself.
export class FinderFailedError extends Error {
  override readonly name = 'FinderFailedError'

  /** @param reason what SQLite or the system said */
  constructor(readonly reason: string) {
    super(`The search index of this node has failed: ${reason}.`)
  }
}
