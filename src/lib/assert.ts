// Assertions stay on in production: a broken invariant ends the process before it does harm.

export class AssertionError extends Error {
  override readonly name = 'AssertionError'
}

/** Throws when `condition` is false. @param message a full sentence that says what was expected. */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new AssertionError(message)
}

/** For the default case of an exhaustive switch. */
export function unreachable(value: never, label: string): never {
  throw new AssertionError(`unknown ${label}: ${JSON.stringify(value)}`)
}
