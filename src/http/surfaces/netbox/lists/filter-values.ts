// Parses the values of a list's filters once, before anything compares them or looks them up in an index. A value that
// could never match is refused, because its negation would select every object.
import { parseMac } from '../../../../ledger/index.js'
import { foldCase } from '../../../../lib/index.js'
import { visitInSlices } from '../../../../service/index.js'
import { findChoice, parseDecimal, parseFlag } from '../../../request/filter-values.js'
import type { Context } from '../context.js'
import { invalidBody, WrongValue } from '../errors.js'
import { type Filter, isNegated, splitSuffix, type ValueParser } from './filters.js'
import { isMisspelling, misspelledName } from './misspellings.js'
import type { ListQuery } from './query.js'

const ORDER_SUFFIXES: readonly string[] = ['gt', 'gte', 'lt', 'lte']
const QUOTED_CHARACTERS_MAX = 100

/** Filters that the list does not know are passed on unchanged, for `matcher` to refuse. @throws ApiError 400 */
export async function withParsedValues<Item>(
  query: ListQuery,
  filterNamed: (name: string) => Filter<Item> | undefined,
  context: Context,
): Promise<ListQuery> {
  const filters = new Map<string, readonly string[]>()
  for (const [parameter, values] of query.filters) {
    const [name = ''] = splitSuffix(parameter)
    const filter = filterNamed(name)
    try {
      const parsed = filter ? await parseValues(filter, parameter, values, context) : values
      filters.set(parameter, [...new Set(parsed)])
    } catch (error) {
      if (error instanceof WrongValue) throw invalidBody({ [parameter]: [error.message] })
      throw error
    }
  }
  return { ...query, filters }
}

async function parseValues<Item>(
  { kind, parse, matches }: Filter<Item>,
  parameter: string,
  values: readonly string[],
  context: Context,
): Promise<readonly string[]> {
  const [, suffix = ''] = splitSuffix(parameter)
  if (suffix === 'empty') return values.slice(-1).map(flagText)
  const isNumeric = kind === 'number' || kind === 'number-text'
  if (isNumeric && ORDER_SUFFIXES.includes(suffix)) return values.map(decimalText)
  // The other suffixes of a text compare a part of it, which need not be a valid value.
  if (suffix !== '' && suffix !== 'n') return values
  const parser = parse ?? defaultParsers[kind]
  if (parser === undefined) return values
  const nulls = values.filter(text => text === 'null' && matches === undefined)
  const others = values.filter(text => !nulls.includes(text))
  return [...nulls, ...(await parser(others, context, isNegated(parameter)))]
}

/** Makes a parser from a function for one value. */
export function eachValue(
  parse: (text: string, context: Context, isNegated: boolean) => string | readonly string[],
): ValueParser {
  return (values, context, isNegated) => values.flatMap(text => parse(text, context, isNegated))
}

const defaultParsers: { readonly [Kind in Filter<never>['kind']]?: ValueParser } = {
  number: eachValue(integerText),
  flag: eachValue(flagText),
}

/** @throws WrongValue */
export function integerText(text: string): string {
  const number = parseDecimal(text)
  if (number !== null && Number.isInteger(number)) return String(number)
  throw new WrongValue('A valid integer is required. For several values, repeat the filter.')
}

/** @throws WrongValue */
export function decimalText(text: string): string {
  const number = parseDecimal(text)
  if (number === null) throw new WrongValue('A valid number is required.')
  return String(number)
}

function flagText(text: string): string {
  const flag = parseFlag(text)
  if (flag === null) throw new WrongValue('It must be true or false.')
  return String(flag)
}

/** @throws WrongValue */
export function macText(text: string): string {
  const mac = parseMac(text.trim())
  if (mac === null) throw new WrongValue('Enter a valid MAC address, such as 00:11:22:33:44:55.')
  return mac
}

/** @throws WrongValue */
export function choiceText(text: string, choices: readonly string[]): string {
  const choice = findChoice(text, choices)
  if (choice === undefined) throw invalidChoice(text, choices)
  return choice
}

export function invalidChoice(text: string, choices: readonly string[]): WrongValue {
  const rejected = text.slice(0, QUOTED_CHARACTERS_MAX)
  return new WrongValue(`${rejected} is not a valid choice; choose from ${choices.join(', ')}.`)
}

export type Named = { readonly name: string; readonly slug: string }

/**
 * Replaces each name with its object's slug. A value that names nothing stays, because a tag, tenant or site needs no
 * definition, so a program may ask for one that nothing has yet. In a negated filter, it must not be a misspelling.
 * @param objects is called again only if a value is not a slug
 * @throws WrongValue
 */
export async function slugsFor(
  values: readonly string[],
  objects: () => Iterable<Named>,
  { call }: Context,
  isNegated: boolean,
): Promise<readonly string[]> {
  if (values.length === 0) return values
  const foldedOf = (text: string): string => foldCase(text.trim())
  const candidates = new Map(values.map(text => [foldedOf(text), [] as Named[]]))
  await visitInSlices(call.access, objects(), object => {
    for (const form of new Set([object.name, object.slug].map(foldedOf)))
      candidates.get(form)?.push(object)
  })
  const slugs = values.map(text => slugAmong(text, candidates.get(foldedOf(text)) ?? []))
  const unknown = [...candidates].flatMap(([text, found]) => (found.length === 0 ? text : []))
  if (isNegated && unknown.length > 0)
    await visitInSlices(call.access, objects(), ({ name, slug }) => {
      const forms = [name, slug].map(foldedOf)
      const wrong = unknown.find(text => forms.some(form => isMisspelling(text, form)))
      if (wrong !== undefined) throw misspelledName(wrong, slug)
    })
  const renamed = values.flatMap((text, index) =>
    slugs[index] === text.normalize('NFC') ? [] : [[slugs[index], foldedOf(text)] as const],
  )
  if (renamed.length === 0) return slugs
  // Different names, such as C# and C++, can have the same slug.
  const namesBySlug = new Map(renamed)
  await visitInSlices(call.access, objects(), ({ name, slug }) => {
    const wanted = namesBySlug.get(slug)
    const isOther = wanted !== undefined && wanted !== foldedOf(name) && wanted !== foldedOf(slug)
    if (isOther) throw ambiguousName(wanted)
  })
  return slugs
}

function slugAmong(given: string, candidates: readonly Named[]): string {
  const text = given.normalize('NFC')
  if (candidates.some(({ slug }) => slug === text)) return text
  const exact = candidates.filter(({ name }) => name === text)
  const [slug, another] = new Set((exact.length > 0 ? exact : candidates).map(({ slug }) => slug))
  if (another !== undefined) throw ambiguousName(text)
  if (slug === undefined && text.includes(','))
    throw new WrongValue('Nothing has this name. For several values, repeat the filter.')
  return slug ?? text
}

function ambiguousName(name: string): WrongValue {
  const quoted = name.slice(0, QUOTED_CHARACTERS_MAX)
  return new WrongValue(`${quoted} could mean several objects; filter by the id instead.`)
}
