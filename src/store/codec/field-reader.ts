// Reads an array decoded from MessagePack field by field, and checks each field's type.

export class FieldReader {
  readonly #values: readonly unknown[]
  readonly #label: string
  #position = 0

  /** @param label names the value in error messages @throws if `values` is not an array */
  constructor(values: unknown, label: string) {
    if (!Array.isArray(values)) throw new Error(`${label} is damaged: it is not a list of fields.`)
    this.#values = values
    this.#label = label
  }

  /** Any finite number; the caller validates its range. */
  number(): number {
    const value = this.#next()
    return Number.isFinite(value) ? (value as number) : this.#fail('a number', value)
  }

  /** A non-negative integer, such as a count or an id. */
  count(): number {
    const value = this.#next()
    return Number.isSafeInteger(value) && (value as number) >= 0
      ? (value as number)
      : this.#fail('a count', value)
  }

  text(): string {
    const value = this.#next()
    return typeof value === 'string' ? value : this.#fail('a text', value)
  }

  bigint(): bigint {
    const value = this.#next()
    return typeof value === 'bigint' ? value : this.#fail('a bigint', value)
  }

  bigintOrNull(): bigint | null {
    return this.skipNull() ? null : this.bigint()
  }

  boolean(): boolean {
    const value = this.#next()
    return typeof value === 'boolean' ? value : this.#fail('true or false', value)
  }

  texts(): readonly string[] {
    const value = this.#next()
    return isTexts(value) ? value : this.#fail('a list of texts', value)
  }

  textsOrNulls(): readonly (string | null)[] {
    const value = this.#next()
    return Array.isArray(value) && isTexts(value.filter(item => item !== null))
      ? value
      : this.#fail('a list of texts or nulls', value)
  }

  numbers(): readonly number[] {
    const value = this.#next()
    return Array.isArray(value) && value.every(Number.isFinite)
      ? value
      : this.#fail('a list of numbers', value)
  }

  numberOrNull(): number | null {
    return this.skipNull() ? null : this.number()
  }

  textOrNull(): string | null {
    return this.skipNull() ? null : this.text()
  }

  textsOrNull(): readonly string[] | null {
    return this.skipNull() ? null : this.texts()
  }

  /** Skips the next field if it is null, and returns whether it did. */
  skipNull(): boolean {
    if (this.#values[this.#position] !== null) return false
    this.#position++
    return true
  }

  /** Reads a nested list. */
  fields(label = this.#label): FieldReader {
    return new FieldReader(this.#next(), label)
  }

  /** Reads a list of lists. */
  list<T>(read: (item: FieldReader) => T): T[] {
    const value = this.#next()
    if (!Array.isArray(value)) return this.#fail('a list', value)
    return value.map(item => read(new FieldReader(item, this.#label)))
  }

  /** The next field as it is, to be checked by the caller. */
  raw(): unknown {
    return this.#next()
  }

  /** Whether any fields remain. Fields added in later versions come last. */
  hasMore(): boolean {
    return this.#position < this.#values.length
  }

  /** @throws when fields are left. */
  end(): void {
    if (this.#position !== this.#values.length) {
      throw new Error(
        `${this.#label} is damaged: it has ${this.#values.length} fields where ${this.#position} are known.`,
      )
    }
  }

  #next(): unknown {
    if (this.#position >= this.#values.length) {
      throw new Error(`${this.#label} is damaged: it ends after ${this.#position} fields.`)
    }
    return this.#values[this.#position++]
  }

  #fail(expected: string, actual: unknown): never {
    const actualText = typeof actual === 'string' ? JSON.stringify(actual) : String(actual)
    throw new Error(
      `${this.#label} is damaged: field ${this.#position} should be ${expected}, not ${actualText}.`,
    )
  }
}

export function isTexts(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every(item => typeof item === 'string')
}
