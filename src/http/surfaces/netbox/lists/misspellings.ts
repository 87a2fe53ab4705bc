// Recognizes a misspelled name in a filter that would then select everything. A name that nothing has is valid, because
// tags and custom fields need no definition. It is refused only if a name that exists is one typing error away.
import { distance } from 'fastest-levenshtein'
import { WrongValue } from '../errors.js'

/** Shorter names, such as the codes of sites, often differ in one letter. */
const NAME_LENGTH_MIN = 4

/** Both names must have the same case. Numbered names, such as `rack1` and `rack2`, are meant to differ. */
export function isMisspelling(given: string, known: string): boolean {
  const isComparable = known.length >= NAME_LENGTH_MIN && Math.abs(given.length - known.length) <= 1
  if (!isComparable) return false
  const isClose = distance(given, known) === 1 || hasSwappedLetters(given, known)
  return isClose && withoutDigits(given) !== withoutDigits(known)
}

export function misspelledName(given: string, known: string): WrongValue {
  return new WrongValue(
    `Did you mean ${known}? This filter could select everything. If you mean ${given}, create it first.`,
  )
}

function hasSwappedLetters(given: string, known: string): boolean {
  let at = 0
  while (at < given.length && given[at] === known[at]) at++
  return `${given.slice(0, at)}${given[at + 1]}${given[at]}${given.slice(at + 2)}` === known
}

function withoutDigits(text: string): string {
  return text.replace(/\d/g, '')
}
