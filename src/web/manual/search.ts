// Full-text search over the sections of the manual.
import MiniSearch from 'minisearch'
import { stemmer } from 'stemmer'

export type Section = {
  readonly url: string
  /** The title of the section's page. */
  readonly page: string
  readonly heading: string
  readonly text: string
}

/** `terms` are the words of the section that matched, as `termOf` returns them. */
export type Hit = { readonly section: Section; readonly terms: readonly string[] }

/** The reference, the design pages and the changelog mention most topics, but a user is looking for the guide. */
const FOLDER_WEIGHTS: ReadonlyMap<string, number> = new Map([
  ['reference', 0.4],
  ['design', 0.1],
  ['project', 0.1],
])
/** For a heading that has the query's words in their order: "at rest" is not about the REST API. */
const PHRASE_WEIGHT = 3
const WORD = /[\p{L}\p{N}]+/gu
const IDENTIFIER = /[\p{L}\p{N}]+(?:[-_.][\p{L}\p{N}]+)+/gu
const TYPO_DISTANCE = 0.2
/** People type questions such as "how do I add a host", in which these words say nothing about the topic. */
const FILLER_WORDS: ReadonlySet<string> = new Set(
  'a an the how do does i my our we can to of in on for is are with and it from their make'.split(
    ' ',
  ),
)

/** Reduces a word to its stem, so that "replacing nodes" finds "replace a node". */
export function termOf(word: string): string | null {
  const lowerCase = word.toLowerCase()
  return FILLER_WORDS.has(lowerCase) ? null : stemmer(lowerCase)
}

/** The words of a text. An identifier such as `network-in-use` or `raft.election` also counts as one word. */
export function wordsOf(text: string): string[] {
  return [...(text.match(WORD) ?? []), ...(text.match(IDENTIFIER) ?? [])]
}

function weightOf({ url, heading }: Section, query: string): number {
  const [folder = ''] = url.split('/')
  const hasPhrase = query.includes(' ') && heading.toLowerCase().includes(query.toLowerCase())
  return (FOLDER_WEIGHTS.get(folder) ?? 1) * (hasPhrase ? PHRASE_WEIGHT : 1)
}

/** A section needs only one word of the query, because a question rarely uses only the manual's words. More words rank higher. */
export function createSearch(sections: readonly Section[]): (query: string) => Hit[] {
  const index = new MiniSearch({
    fields: ['page', 'heading', 'text'],
    tokenize: wordsOf,
    processTerm: termOf,
    searchOptions: {
      prefix: term => term.length > 2,
      boost: { heading: 3, page: 2 },
    },
  })
  index.addAll(sections.map((section, id) => ({ id, ...section })))
  const isKnown = (word: string): boolean =>
    index.search(word, { tokenize: text => [text] }).length > 0
  // A known identifier is searched only as a whole, because its parts are common words.
  const wordsOfQuery = (query: string): string[] =>
    query.split(/\s+/).flatMap(part => {
      const identifiers = part.match(IDENTIFIER)?.filter(isKnown) ?? []
      return identifiers.length > 0 ? identifiers : (part.match(WORD) ?? [])
    })
  return query =>
    index
      .search(query, {
        tokenize: wordsOfQuery,
        boostDocument: id => weightOf(sections[id] as Section, query),
        fuzzy: term => !isKnown(term) && TYPO_DISTANCE,
      })
      .map(({ id, terms }) => ({ section: sections[id] as Section, terms }))
}
