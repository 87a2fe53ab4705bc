// Derives the worst requests for a route from its ordinary ones: each parameter gets its longest and most repeated value.
import type { TSchema } from '@sinclair/typebox'
import type { Route } from '../../../../src/http/route.js'
import { PAGE_SIZE_NAMES, type Request, requestsOf } from '../requests.js'
import type { Samples } from '../samples.js'

/** `single` is the URL of the same request without the repetitions, if it has any. */
export type WorstRequest = Request & { readonly single?: string }

/** For a parameter without a limit. It leaves room in the 16 KiB that a request's header may have. */
const VALUE_CHARS_MAX = 4000
/** How many different values a parameter gets where it may be given more than once. */
const DIFFERENT_VALUES = 64
const FIRST_YEAR = 2000
const WORD_PARAMETERS: readonly string[] = ['q', 'search']
/** Words that are expensive because they stand for many addresses. */
const WIDE_WORDS: readonly string[] = ['0.0.0.0/0', '100.']
const LIST_PARAMETERS: readonly string[] = ['ordering', 'fields', 'omit']

export function worstRequestsOf(route: Route, samples: Samples): WorstRequest[] {
  const ordinary = requestsOf(route, samples)
  const base = ordinary.find(({ variant }) => variant === 'wide') ?? (ordinary[0] as Request)
  const [path = ''] = base.url.split('?')
  const withQueryOf = ({ url }: Request): URL => new URL(path + url.slice(url.indexOf('?')), 'x:/')
  const whole = withQueryOf(base)
  for (const name of PAGE_SIZE_NAMES) whole.searchParams.delete(name)
  const requests: WorstRequest[] = [{ variant: 'whole', url: textOf(whole) }]
  for (const request of ordinary) {
    const { variant } = request
    const url = withQueryOf(request)
    const names = variant === 'plain' ? (route.query?.required ?? []) : [variant]
    const worst = names
      .filter((name: string) => url.searchParams.has(name))
      .flatMap((name: string) => worstValuesOf(route, name, url))
    if (worst.length > 0) requests.push(...worst)
    else if (variant !== 'wide') requests.push({ variant, url: textOf(url) })
  }
  return requests
}

function worstValuesOf(route: Route, name: string, url: URL): WorstRequest[] {
  const schema: TSchema | undefined = route.query?.properties[name]
  const sample = url.searchParams.get(name) ?? ''
  const urlWith = (...values: readonly string[]): string => {
    const changed = new URL(url)
    changed.searchParams.delete(name)
    for (const value of values) changed.searchParams.append(name, value)
    return textOf(changed)
  }
  const charsMax = Math.min(schema?.maxLength ?? VALUE_CHARS_MAX, VALUE_CHARS_MAX)
  const repeated = (value: string, separator: string): WorstRequest => {
    const count = mostRepetitions(value, separator, charsMax, schema?.pattern)
    const text = Array(count).fill(value).join(separator)
    return { variant: `${name}=repeated`, url: urlWith(text), single: urlWith(value) }
  }
  const longest = { variant: `${name}=longest`, url: urlWith(sample.padEnd(charsMax, sample)) }
  if (WORD_PARAMETERS.includes(name))
    return [longest, ...[sample, ...WIDE_WORDS].map(word => repeated(word, ' '))]
  // Only the routes with their own reader, which are NetBox's, accept a parameter more than once.
  if (route.reader !== undefined && !LIST_PARAMETERS.includes(name)) {
    const values = Array.from({ length: DIFFERENT_VALUES }, (_, n) => withNumber(sample, n + 1))
    return [{ variant: `${name}=many`, url: urlWith(...values) }]
  }
  if (schema?.enum !== undefined || schema?.type === 'boolean') return []
  if (schema?.type !== 'integer') {
    const isList =
      LIST_PARAMETERS.includes(name) ||
      /comma/i.test(schema?.description ?? '') ||
      schema?.pattern?.includes(',')
    return [longest, isList ? repeated(sample, ',') : { variant: name, url: textOf(url) }]
  }
  return [{ variant: `${name}=largest`, url: urlWith(String(schema.maximum ?? sample)) }]
}

/** As many as fit in the length and the pattern, and at least one. */
function mostRepetitions(value: string, separator: string, charsMax: number, pattern = ''): number {
  const allowed = new RegExp(pattern)
  let count = Math.floor((charsMax + 1) / (value.length + 1))
  while (count > 1 && !allowed.test(Array(count).fill(value).join(separator))) count -= 1
  return Math.max(1, count)
}

/** Changes a date's year, an address's second octet, or else the text's last number. A text without a number gets one. */
function withNumber(text: string, n: number): string {
  if (/^\d{4}-/.test(text)) return text.replace(/\d+/, String(FIRST_YEAR + n))
  if (/^\d+\.\d+\./.test(text)) return text.replace(/\.\d+/, `.${n}`)
  return text.replace(/\d*$/, String(n))
}

function textOf({ pathname, search }: URL): string {
  return pathname + search
}
