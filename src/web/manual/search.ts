// Full-text search over the sections of the manual.
import MiniSearch, { type SearchOptions } from 'minisearch'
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
const TYPO_DISTANCE = 0.2
/** People type questions such as "how do I add a host", in which these words say nothing about the topic. */
const FILLER_WORDS: ReadonlySet<string> = new Set(
  'a an the how do does i my our we can to of in on for is are with and'.split(' '),
)
/** Tried in order, until one finds something: all words, all words with typing errors, and then any word. */
const ATTEMPTS: readonly SearchOptions[] = [{}, { fuzzy: TYPO_DISTANCE }, { combineWith: 'OR' }]

/** Reduces a word to its stem, so that "replacing nodes" finds "replace a node". */
export function termOf(word: string): string | null {
  const lowerCase = word.toLowerCase()
  return FILLER_WORDS.has(lowerCase) ? null : stemmer(lowerCase)
}

function weightOf(section: Section | undefined): number {
  const [folder = ''] = section?.url.split('/') ?? []
  return FOLDER_WEIGHTS.get(folder) ?? 1
}

export function createSearch(sections: readonly Section[]): (query: string) => Hit[] {
  const index = new MiniSearch({
    fields: ['page', 'heading', 'text'],
    processTerm: termOf,
    searchOptions: {
      combineWith: 'AND',
      prefix: term => term.length > 2,
      boost: { heading: 5 },
      boostDocument: id => weightOf(sections[id]),
    },
  })
  index.addAll(sections.map((section, id) => ({ id, ...section })))
  return query => {
    for (const options of ATTEMPTS) {
      const results = index.search(query, options)
      if (results.length > 0)
        return results.map(({ id, terms }) => ({ section: sections[id] as Section, terms }))
    }
    return []
  }
}
