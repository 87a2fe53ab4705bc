// The storage interface for one record kind.

export interface RecordRows<Value, Key = number> {
  byKey(key: Key): Value | null
  /** In the order of their keys. */
  all(): Value[]
  /** Adds the row, or replaces the one of the same key. */
  save(value: Value): void
  delete(key: Key): void
}
