// Countries, each a range of X values in 10.X.Y.0/24. They are kept in memory because there are few, and every
// response that contains a region looks one up.

import { OCTET_VALUES } from '../../space/networks/region-cidr.js'
import type { UndoList } from '../../space/undo-list.js'
import { defaultCountries } from './default-countries.js'
import type { Country } from './entities.js'

export class CountryTable {
  private byId = new Map<number, Country>()
  /** null where an X belongs to no country. */
  private byX: (Country | null)[] = []
  /** Whether the countries are stored in the database. The built-in defaults are not, until the first edit. */
  private edited = false

  constructor(private readonly undo: UndoList) {
    this.load(null)
  }

  get isEdited(): boolean {
    return this.edited
  }

  get size(): number {
    return this.byId.size
  }

  /** @param countries null selects the defaults */
  load(countries: readonly Country[] | null): void {
    this.edited = countries !== null
    this.byId = new Map((countries ?? defaultCountries).map(country => [country.id, country]))
    this.rebuildByX()
  }

  /** In id order. */
  all(): readonly Country[] {
    return [...this.byId.values()].sort((a, b) => a.id - b.id)
  }

  /** The country whose range includes this X. O(1). */
  ofX(x: number): Country | null {
    return this.byX[x] ?? null
  }

  /** Looks up by code, or by case-insensitive name. */
  find(codeOrName: string): Country | null {
    const name = codeOrName.toLowerCase()
    const countries = [...this.byId.values()]
    return (
      countries.find(({ code }) => code === codeOrName) ??
      countries.find(country => country.name.toLowerCase() === name) ??
      null
    )
  }

  /** Called when the default countries are first written to the database. */
  markEdited(): void {
    this.remember()
    this.edited = true
  }

  /** Adds or replaces a country. Its X range must not overlap another's. */
  put(country: Country): void {
    this.remember()
    this.byId.set(country.id, country)
    this.rebuildByX()
  }

  delete(id: number): void {
    this.remember()
    this.byId.delete(id)
    this.rebuildByX()
  }

  /** Call it before each change, so that a preview can take the change back. */
  private remember(): void {
    const former: readonly Country[] | null = this.edited ? this.all() : null
    this.undo.push((): void => this.load(former))
  }

  private rebuildByX(): void {
    this.byX = Array.from({ length: OCTET_VALUES }, () => null)
    for (const country of this.byId.values()) {
      this.byX.fill(country, country.xFirst, country.xLast + 1)
    }
  }
}
