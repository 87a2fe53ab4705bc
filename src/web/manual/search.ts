// Full-text search over the sections of the manual.
import MiniSearch, { type SearchResult } from 'minisearch'
import { type Clue, pathOf, rank } from './ranking.js'
import { conceptLineOf, conceptOf, pairsOf, stemsOfQuery, termsOf } from './words.js'

export type Section = {
  readonly url: string
  /** The title of the section's page. */
  readonly page: string
  readonly heading: string
  /** For the first section of a page, what the table of contents says about the page. */
  readonly summary: string
  readonly text: string
}

/** `terms` are the manual's terms that matched the query, as `termsOf` returns them. */
export type Hit = { readonly section: Section; readonly terms: readonly string[] }

type Scored = Pick<SearchResult, 'id' | 'score'>
/** A field of the section `id`, as `conceptLineOf` returns it. */
type Line = Scored & { readonly concepts: string }

const FIELD_WEIGHTS = { page: 2, heading: 3, summary: 2, text: 1 }
/** The share of a word's score that a synonym earns. */
const SYNONYM_WEIGHT = 0.7
/** What two words add by being neighbours, compared with a single word that is equally rare. */
const PAIR_WEIGHT = 0.4
/** The score of a pair in a field of weight 1, which is about the full-text score of a rare word. */
const PAIR_SCORE = 8
const TYPO_DISTANCE = 0.2
const PREFIX_LENGTH_MIN = 3

function weighted(results: readonly SearchResult[], weight: number): SearchResult[] {
  return results.map(result => ({ ...result, score: result.score * weight }))
}

/** Finds a word and its synonyms. A word that the manual lacks is taken to be unfinished, or else mistyped. */
function findWord(index: MiniSearch, stem: string): SearchResult[] {
  const literal = index.search(stem)
  const concept = conceptOf(stem)
  if (concept !== stem)
    return [
      ...weighted(literal, 1 - SYNONYM_WEIGHT),
      ...weighted(index.search(concept), SYNONYM_WEIGHT),
    ]
  if (literal.length > 0) return literal
  const completed = index.search(stem, { prefix: stem.length >= PREFIX_LENGTH_MIN })
  return completed.length > 0 ? completed : index.search(stem, { fuzzy: TYPO_DISTANCE })
}

/** Pairs are found by scanning these lines, because indexing them would triple the time until the first result. */
function linesOf(section: Section): Line[] {
  return Object.entries(FIELD_WEIGHTS).map(([field, weight]) => ({
    id: section.url,
    score: weight * PAIR_SCORE,
    concepts: conceptLineOf(section[field as keyof Section]),
  }))
}

/** A clue weighs more the fewer sections have it. */
function clueOf(index: MiniSearch, results: readonly Scored[], weight: number): Clue {
  const scores = new Map<string, number>()
  for (const { id, score } of results) scores.set(id, (scores.get(id) ?? 0) + score)
  const rarity = Math.log(1 + index.documentCount / Math.max(1, scores.size))
  return { scores, weight: weight * rarity }
}

/** A section needs only one word of the query, because a question rarely uses only the manual's words. */
export function createSearch(sections: readonly Section[]): (query: string) => Hit[] {
  const index = new MiniSearch({
    idField: 'url',
    fields: Object.keys(FIELD_WEIGHTS),
    tokenize: termsOf,
    processTerm: term => term,
    searchOptions: { boost: FIELD_WEIGHTS, tokenize: term => [term] },
  })
  index.addAll(sections)
  const sectionsByUrl = new Map(sections.map(section => [section.url, section]))
  const pages = new Map<string, string[]>()
  for (const { url } of sections) pages.set(pathOf(url), [...(pages.get(pathOf(url)) ?? []), url])
  const lines = sections.flatMap(linesOf)
  const findPair = (pair: string): Line[] => lines.filter(({ concepts }) => concepts.includes(pair))
  const isKnown = (stem: string): boolean => index.search(stem, { prefix: true }).length > 0

  return query => {
    const stems = stemsOfQuery(query, isKnown)
    const words = [...new Set(stems)].map(stem => findWord(index, stem))
    const clues = [
      ...words.map(results => clueOf(index, results, 1)),
      ...pairsOf(stems).map(pair => clueOf(index, findPair(pair), PAIR_WEIGHT)),
    ]
    const terms = [...new Set(words.flat().flatMap(result => result.terms))]
    return rank(pages, clues).map(url => ({ section: sectionsByUrl.get(url) as Section, terms }))
  }
}
