// Names that one note lists, each once. A file may have any number of them, so only the first are kept.

import { excerptOf } from './cells/field-limits.js'
import { type CodeWith, clause, type Sentence } from './clauses/clause.js'

const NAMES_MAX = 100

export class NameList {
  readonly #names = new Set<string>()
  #hasMore = false

  constructor(
    readonly code: CodeWith<'names'>,
    readonly shorten: (name: string) => string = excerptOf,
  ) {}

  add(name: string): void {
    if (this.#names.size < NAMES_MAX) this.#names.add(name)
    else this.#hasMore ||= !this.#names.has(name)
  }

  /** One note, or none. */
  get notes(): Sentence[] {
    const names = [...this.#names].map(this.shorten).join(', ')
    return names === ''
      ? []
      : [[clause(this.code, { names: this.#hasMore ? `${names} …` : names })]]
  }
}
