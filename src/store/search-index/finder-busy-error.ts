// The search index is still being built; the caller may retry.
export class FinderBusyError extends Error {
  override readonly name = 'FinderBusyError'

  /** @param percentDone 0 to 99 */
  constructor(readonly percentDone: number) {
    super(`The search index of this node is being built: ${percentDone} % done.`)
  }
}
