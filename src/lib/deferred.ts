// A promise that exposes its resolve and reject functions, so other code can settle it later.

export type Deferred<T> = {
  readonly promise: Promise<T>
  readonly resolve: (value: T) => void
  readonly reject: (error: Error) => void
}

export function deferred<T>(): Deferred<T> {
  return Promise.withResolvers<T>()
}
