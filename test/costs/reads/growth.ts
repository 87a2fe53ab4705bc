// Decides whether a request reads in proportion to the plan.
import type { Caller } from './company-server.js'
import type { Reads } from './read-meter.js'

export const SITES = { small: 3, large: 8 }
/**
 * How much more a request may read for each added site. This tolerates a pass over things that a site has one of, such
 * as zones and teams, but not over its networks, VLANs, hosts or changes.
 */
export const TOLERANCE: Reads = { rows: 4, items: 20 }
export const COUNTERS = ['rows', 'items'] as const

export type Cost = Reads & {
  readonly status: number
  readonly bytes: number
  readonly error: string | null
  /** The query that visited the most rows. */
  readonly sql: string
}
export type Measurement = {
  readonly path: string
  readonly variant: string
  readonly caller: Caller
  readonly url: string
  readonly small: Cost
  readonly large: Cost
}

/** A response that grows by this factor is a list of the whole plan. */
const WHOLE_PLAN_GROWTH = 1.5
/** Such a list may cost linear work, with a margin for sorting. */
const LINEAR_GROWTH = (1.25 * SITES.large) / SITES.small

/** History is stored in blocks of 100 changes, and it is chance how much of a block a page has to decode. */
const HISTORY_PATHS = /changes|audit|history/
const HISTORY_BLOCK: Reads = { rows: 100, items: 1000 }

/** The reads for each added site that the growth of the response does not explain. */
export function excessOf({ path, small, large }: Measurement, counter: keyof Reads): number {
  const growth = large.bytes > WHOLE_PLAN_GROWTH * small.bytes ? LINEAR_GROWTH : 1
  const explained =
    growth * small[counter] + (HISTORY_PATHS.test(path) ? HISTORY_BLOCK[counter] : 0)
  return Math.round((large[counter] - explained) / (SITES.large - SITES.small))
}
