// List filters. The parameter's suffix selects the comparison, as in `name__ic=web`.

import { foldCase } from '../../../../lib/index.js'
import { parseDecimal } from '../../../request/filter-values.js'
import type { Context } from '../context.js'
import { invalidBody, WrongValue } from '../errors.js'
import { parseTime } from '../times.js'

const SECOND_MS = 1000

type Value = string | number | boolean | null
type Test = (value: Value) => boolean

/** Gives the requested values the spelling of stored ones. @throws WrongValue for one that the field cannot have */
export type ValueParser = (
  values: readonly string[],
  context: Context,
  isNegated: boolean,
) => readonly string[] | Promise<readonly string[]>

export type Filter<Item> = {
  /** Determines the allowed suffixes; only numbers and times have `__gt`, `__lt` and the like. */
  readonly kind: 'text' | 'loose-text' | 'number-text' | 'number' | 'time' | 'flag' | 'search'
  /** The value to filter and sort by. If it is a list, any element may match. */
  readonly read: (item: Item, context: Context) => Value | readonly Value[]
  /** Applies to tests for equality. Integers and flags need none. See `withParsedValues`. */
  readonly parse?: ValueParser
  /** Combines repeated parameters with AND instead of OR. */
  readonly requiresAll?: true
  /** A value that a query may give instead of `null`, when it tests for equality. */
  readonly nullAlias?: string
  /** A custom test for filters that are not plain comparisons, such as `contains=10.0.0.1`. @throws WrongValue */
  readonly matches?: (wanted: string, context: Context) => (item: Item) => boolean
}
export type FilterTable<Item> = { readonly [name: string]: Filter<Item> }

export function byText<Item>(read: Filter<Item>['read']): Filter<Item> {
  return { kind: 'text', read }
}

export function byNumber<Item>(read: Filter<Item>['read']): Filter<Item> {
  return { kind: 'number', read }
}

/** @param read milliseconds since 1970 */
export function byTime<Item>(read: Filter<Item>['read']): Filter<Item> {
  return { kind: 'time', read }
}

export function byFlag<Item>(read: (item: Item) => boolean): Filter<Item> {
  return { kind: 'flag', read: item => String(read(item)) }
}

/** A filter with a custom test. @param read the sort key, if any */
export function byPredicate<Item>(
  matches: NonNullable<Filter<Item>['matches']>,
  read: Filter<Item>['read'] = () => null,
): Filter<Item> {
  return { kind: 'text', read, matches }
}

/** The filters `NAME` and `NAME_id` for links that no object has here, such as a region. */
export function absentFilters<Item>(names: readonly string[]): FilterTable<Item> {
  const filters = names.flatMap(name => [
    [name, byText(() => null)],
    [`${name}_id`, byNumber(() => null)],
  ])
  return Object.fromEntries(filters)
}

/** A case-insensitive substring match on any of the values. */
export function bySearch<Item>(read: Filter<Item>['read']): Filter<Item> {
  return { kind: 'search', read }
}

/**
 * Tests by suffix: exact match, then case-insensitive equals, contains, starts with and ends with. `foldCase` lowercases
 * and normalizes Unicode.
 */
const textTests: { readonly [suffix: string]: (wanted: string) => Test } = {
  '': equalityTest,
  ie: wanted => ignoringCase(value => value === foldCase(wanted)),
  ic: wanted => ignoringCase(value => value.includes(foldCase(wanted))),
  isw: wanted => ignoringCase(value => value.startsWith(foldCase(wanted))),
  iew: wanted => ignoringCase(value => value.endsWith(foldCase(wanted))),
}

const numberTests: { readonly [suffix: string]: (wanted: string) => Test } = {
  '': wanted => value => value !== null && String(value) === wanted,
  gt: wanted => numericTest(wanted, (value, limit) => value > limit),
  gte: wanted => numericTest(wanted, (value, limit) => value >= limit),
  lt: wanted => numericTest(wanted, (value, limit) => value < limit),
  lte: wanted => numericTest(wanted, (value, limit) => value <= limit),
}

/** If the query's time has no fractional seconds, values are rounded down to seconds, as responses show them. */
const timeTests = Object.fromEntries(
  Object.entries(numberTests).map(([suffix, makeTest]) => [
    suffix,
    (wanted: string): Test => {
      const timeMs = parseTime(wanted)
      const test = makeTest(String(timeMs))
      if (timeMs % SECOND_MS !== 0) return test
      return value => test(Number(value) - (Number(value) % SECOND_MS))
    },
  ]),
)

const flagTests = { '': equalityTest }
const searchTests = { '': (wanted: string) => textTests.ic?.(wanted) as Test }
const testsByKind = {
  text: textTests,
  'number-text': { ...numberTests, ...textTests },
  'loose-text': { ...textTests, ...searchTests },
  number: numberTests,
  time: timeTests,
  flag: flagTests,
  search: searchTests,
}

/** Maps each negated suffix to its positive form. */
const positiveOfNegated: { readonly [suffix: string]: string } = {
  n: '',
  nie: 'ie',
  nic: 'ic',
  nisw: 'isw',
  niew: 'iew',
}

export function isNegated(parameter: string): boolean {
  const [, suffix = ''] = splitSuffix(parameter)
  return Object.hasOwn(positiveOfNegated, suffix)
}

/** The suffixes that the filter accepts, without the leading `__`. */
export function suffixesOf<Item>({ kind, matches }: Filter<Item>): readonly string[] {
  if (matches !== undefined) return ['n']
  const positive = Object.keys(testsByKind[kind])
  const negated = positive
    .map(suffix => `n${suffix}`)
    .filter(suffix => Object.hasOwn(positiveOfNegated, suffix))
  return [...positive.filter(suffix => suffix !== ''), ...negated, 'empty']
}

/**
 * Combines all filters of a query with AND.
 * @param parameters from `withParsedValues`
 * @throws ApiError 400 for an unknown filter
 */
export function matcher<Item>(
  filterNamed: (name: string) => Filter<Item> | undefined,
  parameters: ReadonlyMap<string, readonly string[]>,
  context: Context,
): (item: Item) => boolean {
  const tests = [...parameters].map(([parameter, wanted]) => {
    const [name = '', suffix = ''] = splitSuffix(parameter)
    const filter = filterNamed(name)
    try {
      const test = filter === undefined ? null : itemTestOf(filter, { suffix, wanted, context })
      if (test !== null) return test
    } catch (error) {
      if (error instanceof WrongValue) throw invalidBody({ [parameter]: [error.message] })
      throw error
    }
    throw invalidBody({ [parameter]: ['Unknown filter.'] })
  })
  return item => tests.every(test => test(item))
}

type Condition = {
  readonly suffix: string
  readonly wanted: readonly string[]
  readonly context: Context
}

function itemTestOf<Item>(
  filter: Filter<Item>,
  { suffix, wanted, context }: Condition,
): ((item: Item) => boolean) | null {
  const { matches, read } = filter
  if (matches !== undefined) {
    if (suffix !== '' && suffix !== 'n') return null
    const conditions = wanted.map(text => matches(text, context))
    return item => conditions.some(test => test(item)) === (suffix === '')
  }
  const test = valueTestOf(filter, suffix, wanted)
  return test === null ? null : item => test(read(item, context))
}

export function splitSuffix(parameter: string): readonly string[] {
  const [, name = parameter, suffix = ''] = /^(.+?)__([a-z]+)$/.exec(parameter) ?? []
  return [name, suffix]
}

type ListTest = (value: Value | readonly Value[]) => boolean

/** @returns null if the suffix is not supported */
function valueTestOf(
  { kind, requiresAll, nullAlias }: Pick<Filter<never>, 'kind' | 'requiresAll' | 'nullAlias'>,
  suffix: string,
  wanted: readonly string[],
): ListTest | null {
  if (suffix === 'empty') {
    const wantsEmpty = wanted.at(-1) !== 'false'
    return value => asList(value).every(item => item === null || item === '') === wantsEmpty
  }
  const unnegatedSuffix = Object.hasOwn(positiveOfNegated, suffix)
    ? positiveOfNegated[suffix]
    : undefined
  const tests: { readonly [suffix: string]: (wanted: string) => Test } = testsByKind[kind]
  const positiveSuffix = unnegatedSuffix ?? suffix
  const makeTest = Object.hasOwn(tests, positiveSuffix) ? tests[positiveSuffix] : undefined
  if (makeTest === undefined) return null
  const meansNull = (text: string) =>
    (text === 'null' && ['', 'ie'].includes(positiveSuffix)) ||
    (positiveSuffix === '' && text === nullAlias)
  const conditions = wanted.map(text => (meansNull(text) ? isNull : makeTest(text)))
  const isPositive = unnegatedSuffix === undefined
  if (requiresAll && isPositive) return value => conditions.every(test => asList(value).some(test))
  return value => conditions.some(test => asList(value).some(test)) === isPositive
}

const isNull: Test = value => value === null

function asList(value: Value | readonly Value[]): readonly Value[] {
  if (!Array.isArray(value)) return [value as Value]
  return value.length === 0 ? [null] : value
}

/** A custom field without a definition can have values of any type, so the stored value decides how to compare. */
function equalityTest(wanted: string): Test {
  const text = wanted.normalize('NFC')
  const number = parseDecimal(wanted)
  return value => {
    if (typeof value === 'number') return value === number
    if (typeof value === 'boolean') return String(value) === text.toLowerCase()
    return (value ?? '').normalize('NFC') === text
  }
}

function ignoringCase(test: (value: string) => boolean): Test {
  return value => test(foldCase(String(value ?? '')))
}

function numericTest(wanted: string, test: (value: number, limit: number) => boolean): Test {
  return value => value !== null && test(Number(value), Number(wanted))
}
