// The fields of one record of another program. It remembers which were read, so that a note can name the others.

export class ReadFields {
  readonly #read = new Set<string>()

  constructor(readonly all: ReadonlyMap<string, string>) {}

  get(name: string): string | undefined {
    if (this.all.has(name)) this.#read.add(name)
    return this.all.get(name)
  }

  /** A value that gives null does not count as read. */
  parse<Value>(name: string, parser: (text: string) => Value | null): Value | null {
    const value = parser(this.all.get(name) ?? '')
    if (value !== null) this.#read.add(name)
    return value
  }

  /** The names of the fields that have a value and were not read. It forgets the reads, to save memory. */
  takeUnread(): string[] {
    const names = [...this.all].flatMap(([name, text]) =>
      text === '' || this.#read.has(name) ? [] : name,
    )
    this.#read.clear()
    return names
  }
}
