// The errors with which the search index refuses a query.

/** The search index is still being built; the caller may retry. */
export class SearchIndexBusyError extends Error {
  override readonly name = 'SearchIndexBusyError'

  /** @param percentDone 0 to 99 */
  constructor(readonly percentDone: number) {
    super(`The search index of this node is being built: ${percentDone} % done.`)
  }
}

/** The search index could not be built or updated. The node tries again by itself. */
export class SearchIndexFailedError extends Error {
  override readonly name = 'SearchIndexFailedError'

  /** @param reason what SQLite or the system said */
  constructor(readonly reason: string) {
    super(`The search index of this node has failed: ${reason}.`)
  }
}
