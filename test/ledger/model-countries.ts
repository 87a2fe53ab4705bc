// Countries, each owning a range of X in 10.X.0.0. Part of the slow reference model that the ledger is compared with.
// Field validation is not modelled: the tests send only valid values.
import {
  type Command,
  type Country,
  defaultCountries,
  type Result,
} from '../../src/ledger/index.js'
import { edited } from './model-edits.js'
import { checkRevision, type Now, refuse } from './model-refused.js'

type Of<Type extends Command['type']> = Extract<Command, { type: Type }>

export class ModelCountries {
  /** In id order. */
  countries: readonly Country[] = defaultCountries
  private lastId = defaultCountries.length

  /** @param now the log index, time and caller of the command being applied */
  constructor(private readonly now: Now) {}

  ofX(x: number): Country | null {
    return this.countries.find(({ xFirst, xLast }) => xFirst <= x && x <= xLast) ?? null
  }

  create({ type: _, ...facts }: Of<'country.create'>): Result {
    const { code } = facts
    if (this.find(code) !== undefined) refuse('country-exists')
    this.checkOthers(facts, this.countries)
    const { timeMs: createdMs, revision } = this.now
    this.lastId += 1
    const country = { id: this.lastId, ...facts, createdMs, updatedMs: createdMs, revision }
    this.countries = [...this.countries, country]
    return { type: 'country', country }
  }

  update({ code, ifRevision, set }: Of<'country.update'>): Result {
    const old = this.found(code, ifRevision)
    // `edited` sets the new revision and update time, unless nothing changed.
    const country: Country = edited(this.now, old, { ...old, ...set })
    this.checkOthers(
      country,
      this.countries.filter(({ id }) => id !== old.id),
    )
    this.countries = this.countries.map(one => (one.id === old.id ? country : one))
    return { type: 'country', country }
  }

  delete({ code, ifRevision }: Of<'country.delete'>): Result {
    const old = this.found(code, ifRevision)
    this.countries = this.countries.filter(({ id }) => id !== old.id)
    return { type: 'none' }
  }

  named(codeOrName: string): Country {
    return this.find(codeOrName) ?? refuse('country-not-found')
  }

  /** Looks up a country and checks its revision. */
  private found(code: string, expected: number | null): Country {
    const country = this.named(code)
    checkRevision(expected, country)
    return country
  }

  private find(codeOrName: string): Country | undefined {
    const isNamed = ({ name }: Country) => name.toLowerCase() === codeOrName.toLowerCase()
    return this.countries.find(({ code }) => code === codeOrName) ?? this.countries.find(isNamed)
  }

  /** Refuses a name or an X range that another country already has. */
  private checkOthers(
    { name, xFirst, xLast }: Pick<Country, 'name' | 'xFirst' | 'xLast'>,
    others: readonly Country[],
  ): void {
    if (others.some(other => other.name.toLowerCase() === name.toLowerCase()))
      refuse('country-exists')
    if (others.some(other => other.xFirst <= xLast && xFirst <= other.xLast))
      refuse('country-range-taken')
  }
}
