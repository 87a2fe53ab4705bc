// Enums stored as small integers in rows and outcomes. A name's code is its list index, which never changes.

export class NameCodes<Name extends string | number> {
  readonly #label: string
  readonly #names: readonly (Name | null)[]
  readonly #codes: ReadonlyMap<Name, number>

  /** @param label the enum's name in error messages @param names null marks a code that is not allowed */
  constructor(label: string, names: readonly (Name | null)[]) {
    this.#label = label
    this.#names = names
    this.#codes = new Map(names.flatMap((name, code) => (name === null ? [] : [[name, code]])))
  }

  /** Restricts the enum to some of its names, keeping their codes. */
  only<const Allowed extends Name>(...allowed: readonly Allowed[]): NameCodes<Allowed> {
    const isAllowed = (name: Name | null): name is Allowed => allowed.includes(name as Allowed)
    return new NameCodes(
      this.#label,
      this.#names.map(name => (isAllowed(name) ? name : null)),
    )
  }

  /** The names that are allowed, in the order of their codes. */
  get names(): readonly Name[] {
    return [...this.#codes.keys()]
  }

  /** @throws when there is no such name. */
  codeOf(name: Name): number {
    const code = this.#codes.get(name)
    if (code === undefined) throw new Error(`There is no ${this.#label} ${name}.`)
    return code
  }

  /** @throws a readable error if the code is corrupt or from a newer release */
  nameOf(code: number): Name {
    const name = this.#names[code] ?? null
    if (name === null) throw new Error(`A row has the unknown ${this.#label} ${code}.`)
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
