// Gathers what the preview of a copy says beyond its rows.
import { type CodeWith, clause, type Sentence } from '../../../import/index.js'

const LISTED_MAX = 20
const ITEM_CHARACTERS_MAX = 100

export class CopyNotes {
  readonly #counts = new Map<CodeWith<'n'>, number>()
  readonly #lists = new Map<CodeWith<'list'>, Set<string>>()

  count(code: CodeWith<'n'>): void {
    this.#counts.set(code, (this.#counts.get(code) ?? 0) + 1)
  }

  list(code: CodeWith<'list'>, item: string): void {
    const items = this.#lists.get(code) ?? new Set()
    this.#lists.set(code, items.add(item.slice(0, ITEM_CHARACTERS_MAX)))
  }

  sentences(): Sentence[] {
    const lists = [...this.#lists].map(([code, items]) => clause(code, { list: listText(items) }))
    const counts = [...this.#counts].map(([code, n]) => clause(code, { n }))
    return [...lists, ...counts].map(note => [note])
  }
}

export function listText(items: ReadonlySet<string>, max = LISTED_MAX): string {
  const shown = [...items].slice(0, max).join(', ')
  return items.size > max ? `${shown}, … (+${items.size - max})` : shown
}
