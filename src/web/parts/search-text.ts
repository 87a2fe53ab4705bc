// Turns what is typed into a filter field into the parameter `q`.

import { normalizeForSearch } from '../ui/normalize'
import { useDebounced } from './useDebounced'

const SEARCH_DELAY_MS = 200
/** The most that the node accepts. */
const LENGTH_MAX = 200

export const searchTextOf = (typed: string): string | undefined =>
  typed.trim().slice(0, LENGTH_MAX) || undefined

/** Changes only when typing pauses. */
export const useSearchText = (typed: string): string | undefined =>
  useDebounced(searchTextOf(typed), SEARCH_DELAY_MS)

/** Whether every word of the search occurs in one of the texts. */
export function hasWords(texts: readonly unknown[], search = ''): boolean {
  const text = normalizeForSearch(texts.join(' '))
  return normalizeForSearch(search)
    .split(/\s+/)
    .every(word => text.includes(word))
}
