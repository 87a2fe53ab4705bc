// Finds the closest known word to a mistyped one, for "did you mean" hints.
import { closest, distance } from 'fastest-levenshtein'

/** @returns the closest candidate, or null if its edit distance exceeds both 2 and a third of its length */
export function closestWord(word: string, candidates: readonly string[]): string | null {
  if (candidates.length === 0) return null
  const best = closest(word, candidates)
  return distance(word, best) <= Math.max(2, best.length / 3) ? best : null
}
