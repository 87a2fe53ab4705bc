// Argument parsers for commander; their errors state what was expected.
import { InvalidArgumentError } from 'commander'
import { commaSeparated, parseSeconds } from '../lib/index.js'

export { commaSeparated }

export function wholeNumber(text: string): number {
  if (!/^\d+$/.test(text)) throw new InvalidArgumentError('A whole number is needed.')
  return Number(text)
}

/** Accepts `26` and `/26`. */
export function prefixLength(text: string): number {
  return wholeNumber(text.replace(/^\//, ''))
}

export function positiveNumber(text: string): number {
  const value = Number(text)
  if (!(value > 0)) throw new InvalidArgumentError('A number above 0 is needed.')
  return value
}

export function seconds(text: string): number {
  return parseSeconds(text, refuseArgument)
}

export function refuseArgument(sentence: string): never {
  throw new InvalidArgumentError(sentence)
}

/** An option's value as a field of a request, in which null removes what was there. */
export function textOrNull(text: string | undefined): string | null | undefined {
  return text === '' ? null : text
}

/** Parses an address or range. The end may be just the last octet or group, as in 10.0.0.10-20. */
export function addressSpan(text: string): { readonly first: string; readonly last?: string } {
  const [, first, end] = /^\s*(\S+?)\s*-\s*(\S+)\s*$/.exec(text) ?? []
  if (first === undefined || end === undefined) return { first: text }
  return { first, last: /[.:]/.test(end) ? end : first.replace(/[^.:]*$/, end) }
}

/** Whether the text is written like a network's CIDR or id. The server checks the details. */
export function namesNetwork(text: string): boolean {
  return /^([\da-f.:]+\/\d+|net-\d+)$/i.test(text.trim())
}

/** For a filter: a script's unset variable must not match everything. */
export function nonEmpty(text: string): string {
  if (text.trim() === '') throw new InvalidArgumentError('A value is needed.')
  return text
}

/** For an option that may be repeated. */
export function gathered(text: string, previous: readonly string[] = []): string[] {
  return [...new Set([...previous, text])]
}

/** For a comma-separated list that may be repeated. */
export function gatheredList(text: string, previous: readonly string[] = []): string[] {
  return [...previous, ...commaSeparated(text)]
}

/** Like `gatheredList`, for a restriction, which a script's unset variable must not lift. */
export function nonEmptyList(text: string, previous: readonly string[] = []): string[] {
  nonEmpty(commaSeparated(text).join())
  return gatheredList(text, previous)
}

/** Like `gatheredList`, as the text that a filter by tags takes. */
export function tagFilter(text: string, previous?: string): string {
  const tags = nonEmpty(commaSeparated(text).join(','))
  return previous === undefined ? tags : `${previous},${tags}`
}

export type Family = 4 | 6

/** @param text an address or a CIDR */
export function familyOf(text: string): Family {
  return text.includes(':') ? 6 : 4
}

export function addressFamily(text: string): Family {
  if (text !== '4' && text !== '6') throw new InvalidArgumentError('4 or 6 is needed.')
  return text === '4' ? 4 : 6
}

export function addressFamilies(text: string, previous: readonly Family[] = []): Family[] {
  return [...new Set([...previous, ...text.split(',').map(part => addressFamily(part.trim()))])]
}
