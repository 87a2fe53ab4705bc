// Enums stored as small integers in rows and outcomes. A name's code is its list index, which never changes.

export class NameCodes<Name extends string | number> {
  readonly #what: string
  readonly #names: readonly (Name | null)[]
  readonly #codes: ReadonlyMap<Name, number>

  /** @param what the enum's name in error messages @param names null marks a code that is not allowed */
  constructor(what: string, names: readonly (Name | null)[]) {
    this.#what = what
    this.#names = names
    this.#codes = new Map(names.flatMap((name, code) => (name === null ? [] : [[name, code]])))
  }

  /** Restricts the enum to some of its names, keeping their codes. */
  only<const Some extends Name>(...some: readonly Some[]): NameCodes<Some> {
    const isKnown = (name: Name | null): name is Some => some.includes(name as Some)
    return new NameCodes(
      this.#what,
      this.#names.map(name => (isKnown(name) ? name : null)),
    )
  }

  /** The names that are allowed, in the order of their codes. */
  get names(): readonly Name[] {
    return [...this.#codes.keys()]
  }

  /** @throws when there is no such name. */
  codeOf(name: Name): number {
    const code = this.#codes.get(name)
    if (code === undefined) throw new Error(`There is no ${this.#what} ${name}.`)
    return code
  }

  /** @throws a readable error if the code is corrupt or from a newer release */
  nameOf(code: number): Name {
    const name = this.#names[code] ?? null
    if (name === null) throw new Error(`A row has the unknown ${this.#what} ${code}.`)
    return name
  }

  get highest(): number {
    return this.#names.length - 1
  }

  has(name: unknown): name is Name {
    return this.#codes.has(name as Name)
  }
}

/** The union of an enum's names. */
export type NameOf<Codes> = Codes extends NameCodes<infer Name> ? Name : never
