// Full-text search over the sections of the manual.
import MiniSearch from 'minisearch'

export type Section = {
  readonly url: string
  /** The title of the section's page. */
  readonly page: string
  readonly heading: string
  readonly text: string
}

/** `terms` are the words of the section that matched. */
export type Hit = { readonly section: Section; readonly terms: readonly string[] }

/** The design pages and the changelog mention most topics, but a user is looking for the guide. */
const BACKGROUND_PAGE = /^(design|project)\//
const BACKGROUND_WEIGHT = 0.2
const TYPO_DISTANCE = 0.2

export function createSearch(sections: readonly Section[]): (query: string) => Hit[] {
  const index = new MiniSearch({
    fields: ['page', 'heading', 'text'],
    searchOptions: {
      combineWith: 'AND',
      prefix: term => term.length > 2,
      boost: { heading: 5 },
      boostDocument: id => (BACKGROUND_PAGE.test(sections[id]?.url ?? '') ? BACKGROUND_WEIGHT : 1),
    },
  })
  index.addAll(sections.map((section, id) => ({ id, ...section })))
  return query => {
    const exact = index.search(query)
    const results = exact.length > 0 ? exact : index.search(query, { fuzzy: TYPO_DISTANCE })
    return results.map(({ id, terms }) => ({ section: sections[id] as Section, terms }))
  }
}
