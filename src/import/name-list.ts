// Names that one note lists, each once. A file may have any number of them, so only the first are kept.
import { excerptOf } from './fitting.js'

const NAMES_MAX = 100

export class NameList {
  readonly #names = new Set<string>()
  #hasMore = false

  constructor(readonly heading: string) {}

  add(name: string): void {
    if (this.#names.size < NAMES_MAX) this.#names.add(name)
    else this.#hasMore ||= !this.#names.has(name)
  }

  /** One note, or none. */
  get notes(): string[] {
    const names = [...this.#names].map(excerptOf).join(', ')
    return names === '' ? [] : [`${this.heading}: ${names}${this.#hasMore ? ' …' : ''}.`]
  }
}
