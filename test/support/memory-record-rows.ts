// RecordRows in plain Maps: a generic table by key, and the base classes of tables that need more queries.
import {
  type GenericEntityRows,
  genericEntityKinds,
  type RecordRows,
} from '../../src/ledger/index.js'

export class MemoryRecordRows<Value, Key extends number | string = number>
  implements RecordRows<Value, Key>
{
  map = new Map<Key, Value>()
  readonly #keyOf: (value: Value) => Key

  constructor(keyOf: (value: Value) => Key) {
    this.#keyOf = keyOf
  }

  /** In the order of their keys, as SQLite gives them. */
  all(): Value[] {
    return [...this.map].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, value]) => value)
  }

  byKey(key: Key): Value | null {
    return this.map.get(key) ?? null
  }

  save(value: Value): void {
    this.map.set(this.#keyOf(value), value)
  }

  delete(key: Key): void {
    this.map.delete(key)
  }
}

type MemoryPlain = {
  readonly [Name in keyof GenericEntityRows]: GenericEntityRows[Name] extends RecordRows<
    infer Value,
    infer Key
  >
    ? MemoryRecordRows<Value, Key & (number | string)>
    : never
} & {
  /** Takes a copy of all these tables. @returns a function that restores it */
  savePlain(): () => void
}

/**
 * Has one table (`rows.tags` and so on) per entry of `genericEntityKinds`: the record types that are simply read, saved and
 * deleted by their first field.
 */
export const MemoryPlainRows = class {
  readonly #tables: MemoryRecordRows<unknown>[] = []

  constructor() {
    for (const [name, { fields }] of Object.entries(genericEntityKinds)) {
      const keyField = fields[0]?.[0] ?? ''
      const rows = new MemoryRecordRows<unknown>(value => Reflect.get(value as object, keyField))
      this.#tables.push(rows)
      Object.assign(this, { [name]: rows })
    }
  }

  savePlain(): () => void {
    const saved = this.#tables.map(({ map }) => new Map(map))
    return () => {
      for (const [at, rows] of this.#tables.entries()) rows.map = saved[at] ?? new Map()
    }
  }
} as unknown as new () => MemoryPlain

/** A table whose rows each belong to a user. */
export class MemoryOwnRows<
  Value extends { readonly id: number; readonly userId: number },
> extends MemoryRecordRows<Value> {
  constructor() {
    super(({ id }) => id)
  }

  of(userId: number): Value[] {
    return this.all().filter(value => value.userId === userId)
  }

  count(userId: number): number {
    return this.of(userId).length
  }
}
