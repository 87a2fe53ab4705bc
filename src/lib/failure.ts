// How a function reports an expected failure without throwing: it returns an object with `ok: false` and the details.

export type Failure = { readonly ok: false }

/** Tells a failure from the value that a function returns otherwise. */
export function isFailure<Value>(value: Value): value is Extract<Value, Failure> {
  return (value as Partial<Failure> | null | undefined)?.ok === false
}
