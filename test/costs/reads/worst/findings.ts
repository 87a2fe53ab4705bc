// Decides whether a request does too much in one piece, or repeats its work for each repetition of a value.
import type { Caller } from '../company-server.js'
import type { Steps } from '../read-meter.js'
import { CROWD } from './crowd.js'

export type WorstMeasurement = Steps & {
  readonly path: string
  readonly variant: string
  readonly caller: Caller
  readonly url: string
  readonly status: number
  /** The steps of the same request without the repetitions; null if it has none. */
  readonly singleSteps: number | null
}

export type Fault = 'piece' | 'repetition'
export type WorstException = {
  readonly reason: string
  readonly allows: Fault
  /** Default: both. */
  readonly caller?: Caller
  /** By path: variants, separated by spaces, or `*` for all. */
  readonly requests: { readonly [path: string]: string }
}

/** This allows a few light passes over the collections in one piece, but no rendering or query for each member. */
export const PIECE_STEPS_MAX = 80 * CROWD
/** Repetitions may double the work, and reading them takes some steps for each character. */
const REPETITION_GROWTH_MAX = 2
const STEPS_PER_CHARACTER = 10
const URL_CHARS_SHOWN = 120

/** Above 1, the request has the fault. */
function shareOfLimit(measurement: WorstMeasurement, fault: Fault): number {
  const { longestPiece, steps, singleSteps, url } = measurement
  if (fault === 'piece') return longestPiece / PIECE_STEPS_MAX
  if (singleSteps === null) return 0
  return steps / (REPETITION_GROWTH_MAX * singleSteps + STEPS_PER_CHARACTER * url.length)
}

function covers({ caller, requests }: WorstException, measurement: WorstMeasurement): boolean {
  const variants = requests[measurement.path]?.split(' ') ?? []
  const isNamed = variants.includes('*') || variants.includes(measurement.variant)
  return isNamed && measurement.caller === (caller ?? measurement.caller)
}

/** Describes each request that has the fault without an exception. */
export function findFaults(
  measurements: readonly WorstMeasurement[],
  exceptions: readonly WorstException[],
  fault: Fault,
): string[] {
  const allowing = exceptions.filter(({ allows }) => allows === fault)
  return measurements
    .filter(one => shareOfLimit(one, fault) > 1 && !allowing.some(each => covers(each, one)))
    .map(({ path, variant, caller, url, steps, singleSteps, longestPiece, stack }) => {
      const figures =
        fault === 'piece'
          ? `${longestPiece} steps in one piece, at ${stack},`
          : `${steps} steps instead of ${singleSteps}`
      return `${path} ${variant} as ${caller}: ${figures} for ${url.slice(0, URL_CHARS_SHOWN)}`
    })
}

/** Names each path of an exception on which no request reaches even half the limit. */
export function findUnneeded(
  measurements: readonly WorstMeasurement[],
  exceptions: readonly WorstException[],
): string[] {
  return exceptions.flatMap(exception => {
    const needing = measurements.filter(
      one => covers(exception, one) && shareOfLimit(one, exception.allows) > 1 / 2,
    )
    return Object.keys(exception.requests)
      .filter(path => !needing.some(one => one.path === path))
      .map(path => `${path} (${exception.allows})`)
  })
}

/** An extreme value may be refused. An admin's other requests must succeed, or they would measure nothing. */
export function findFailed(measurements: readonly WorstMeasurement[]): string[] {
  const mayBeRefused = ({ caller, variant }: WorstMeasurement): boolean =>
    caller === 'member' || /=(longest|largest|repeated|many)$/.test(variant)
  return measurements
    .filter(one => one.status >= (mayBeRefused(one) ? 500 : 400))
    .map(({ caller, url, status }) => `${url.slice(0, URL_CHARS_SHOWN)} as ${caller}: ${status}`)
}
