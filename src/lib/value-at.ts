// A map whose entries appear when they are first asked for.

/** Adds `empty` if the key is new. */
export function valueAt<Key, Value>(map: Map<Key, Value>, key: Key, empty: NoInfer<Value>): Value {
  if (!map.has(key)) map.set(key, empty)
  return map.get(key) ?? empty
}
