// Orders the sections of the manual by how well they and their pages match a query.

/** One word of a query, or two neighbouring words. */
export type Clue = {
  /** The full-text score of each section that has the clue, by the section's URL. */
  readonly scores: ReadonlyMap<string, number>
  /** The most that the clue can add to a rating. */
  readonly weight: number
}

type Rated = { readonly url: string; readonly rating: number }

/** The reference and the notes on releases mention most topics, but a user is looking for the guide. */
const PATH_WEIGHTS: readonly (readonly [RegExp, number])[] = [
  [/^reference\//, 0.6],
  [/^project\/|^operate\/upgrade-notes/, 0.4],
]
const CONTRIBUTORS_PAGE = /^design\/|^project\/contributing/
/** The full-text scores at which a clue earns half of its weight. */
const SECTION_HALF_SCORE = 30
const PAGE_HALF_SCORE = 10
/** Each further section of a page counts this much less, so that one page does not fill the list. */
const REPEAT_WEIGHT = 0.8

export function pathOf(url: string): string {
  return url.replace(/#.*/, '')
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}

function byRating(left: Rated, right: Rated): number {
  return right.rating - left.rating
}

/** Each clue's share is capped, so that a text with all the words beats one that stresses a single word. */
function rate(clues: readonly Clue[], halfScore: number, scoreOf: (clue: Clue) => number): number {
  const shares = clues.map(clue => {
    const score = scoreOf(clue)
    return (clue.weight * score) / (score + halfScore)
  })
  return sum(shares)
}

/** The words of a query are often spread over a page, so the page's rating counts for each of its sections. */
function rateSections(path: string, urls: readonly string[], clues: readonly Clue[]): Rated[] {
  const pathWeight = PATH_WEIGHTS.find(([pattern]) => pattern.test(path))?.[1] ?? 1
  // A long page mentions more words by chance, so its sum is reduced.
  const pageRating = rate(
    clues,
    PAGE_HALF_SCORE,
    ({ scores }) => sum(urls.map(url => scores.get(url) ?? 0)) / Math.sqrt(urls.length),
  )
  return urls
    .map(url => ({
      url,
      rating: rate(clues, SECTION_HALF_SCORE, clue => clue.scores.get(url) ?? 0),
    }))
    .filter(({ rating }) => rating > 0)
    .sort(byRating)
    .map(({ url, rating }, position) => ({
      url,
      rating: (rating + pageRating) * pathWeight * REPEAT_WEIGHT ** position,
    }))
}

/**
 * @param pages the URLs of each page's sections, by the page's path
 * @returns the URLs of the matching sections, best first. The contributors' pages appear only if nothing else matches.
 */
export function rank(
  pages: ReadonlyMap<string, readonly string[]>,
  clues: readonly Clue[],
): string[] {
  const ranked = [...pages]
    .flatMap(([path, urls]) => rateSections(path, urls, clues))
    .sort(byRating)
    .map(({ url }) => url)
  const forUsers = ranked.filter(url => !CONTRIBUTORS_PAGE.test(url))
  return forUsers.length > 0 ? forUsers : ranked
}
