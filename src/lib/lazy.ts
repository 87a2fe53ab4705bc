// Puts off costly work until its result is needed, so that a node does not pay at its start for what it may never use.

/** @returns a function that calls `make` the first time, and gives the same result from then on */
export function lazy<Value extends object>(make: () => Value): () => Value {
  let value: Value | null = null
  return () => {
    value ??= make()
    return value
  }
}
