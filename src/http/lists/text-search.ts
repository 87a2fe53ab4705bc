// The parameter `q` of lists that are searched without the search index.
import { Type } from '@sinclair/typebox'

export const searchParameter = (description: string) =>
  Type.Optional(Type.String({ maxLength: 256, description }))

/** Joins texts for comparison. NFC is needed because macOS writes `é` as two code points. */
export function searchableText(texts: readonly (string | null | undefined)[]): string {
  return texts.join(' ').toLowerCase().normalize('NFC')
}

/** Each word is returned once, however often the query repeats it. */
export function searchWords(query: string | undefined): string[] {
  return [...new Set(searchableText([query]).match(/\S+/g))]
}
