// Compares the measurements with the list of exceptions.
import type { Caller } from './company-server.js'
import { COUNTERS, excessOf, type Measurement, SITES, TOLERANCE } from './growth.js'
import type { Reads } from './read-meter.js'

export type Exception = {
  readonly reason: string
  /** `items` allows only a walk in memory; `rows` also allows a scan in SQLite. */
  readonly allows: keyof Reads
  /** Default: both. */
  readonly caller?: Caller
  /**
   * By path: variants, separated by spaces. `sort` covers every `sort=value`. `*` covers all variants except those
   * that follow it, as in `* -id -name`.
   */
  readonly requests: { readonly [path: string]: string }
}

/** An exception allows linear work, but not quadratic work. */
const EXCEPTED_GROWTH_MAX = (1.5 * SITES.large) / SITES.small

const isNamed = (word: string, variant: string) =>
  word === variant || variant.startsWith(`${word}=`)

function covers({ caller, requests }: Exception, measurement: Measurement): boolean {
  const words = requests[measurement.path]?.split(' ') ?? []
  if (caller !== undefined && caller !== measurement.caller) return false
  if (words[0] === '*') return !words.some(word => isNamed(word, `-${measurement.variant}`))
  return words.some(word => isNamed(word, measurement.variant))
}

/** Describes each request that reads too much. */
export function findOffenders(
  measurements: readonly Measurement[],
  exceptions: readonly Exception[],
): string[] {
  return measurements.flatMap(measurement => {
    const { path, variant, caller, url, small, large } = measurement
    const allowed = exceptions.filter(one => covers(one, measurement)).map(({ allows }) => allows)
    const isExcepted = (counter: keyof Reads) =>
      (allowed.includes(counter) || allowed.includes('rows')) &&
      large[counter] <= EXCEPTED_GROWTH_MAX * small[counter]
    const counter = COUNTERS.find(
      name => excessOf(measurement, name) > TOLERANCE[name] && !isExcepted(name),
    )
    if (counter === undefined) return []
    const query = counter === 'rows' ? `, mostly in ${large.sql}` : ''
    return `${path} ${variant} as ${caller}: ${counter} grow from ${small[counter]} to ${large[counter]} for ${url}${query}`
  })
}

/**
 * Names each part of an exception that no request needs. A request still counts as needing it down to half the
 * tolerance, so that small differences between versions of Node and SQLite cannot fail the test both ways.
 */
export function findUnneeded(
  measurements: readonly Measurement[],
  exceptions: readonly Exception[],
): string[] {
  return exceptions.flatMap(exception =>
    Object.entries(exception.requests).flatMap(([path, text]) => {
      const { allows } = exception
      const covered = measurements.filter(one => one.path === path && covers(exception, one))
      const needing = covered.filter(one => excessOf(one, allows) > TOLERANCE[allows] / 2)
      const isWildcard = text.startsWith('*') && covered.length > 0
      const words = isWildcard ? covered.map(({ variant }) => variant) : text.split(' ')
      return [...new Set(words)]
        .filter(word => !needing.some(({ variant }) => isNamed(word, variant)))
        .map(word => `${path} ${word} (${allows})`)
    }),
  )
}

/** A rejected request reads nothing, and would pass unnoticed. It usually needs a value in samples.ts. */
export function findRejected(measurements: readonly Measurement[]): string[] {
  return measurements.flatMap(({ caller, variant, url, small, large }) => {
    // A member does not see every object, and the wide network and zone have no DHCP scope or records.
    const mayBeAbsent = caller === 'member' || variant === 'wide'
    const rejected = [small, large].find(
      ({ status }) => status >= 400 && !(mayBeAbsent && [403, 404].includes(status)),
    )
    return rejected === undefined ? [] : `${url} as ${caller}: ${rejected.error}`
  })
}
