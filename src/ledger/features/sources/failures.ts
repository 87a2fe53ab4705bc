// Tells whether a source's runs fail, and since when. A run fails if a row is refused or its listing is incomplete.

import type { Source } from './entities.js'

function hasLastRunFailed({ refusedCount, isIncomplete }: Source): boolean {
  return refusedCount > 0 || isIncomplete
}

/** @returns the time of the first run since the last successful one, or null if the last run succeeded */
export function failingSinceMs(source: Source): number | null {
  return hasLastRunFailed(source) ? (source.priorFailureMs ?? source.lastRunMs) : null
}

/** @returns the time of the last successful run, or of the first run if none has succeeded */
export function lastSuccessMs(source: Source): number {
  return hasLastRunFailed(source) ? (source.priorSuccessMs ?? source.lastRunMs) : source.lastRunMs
}
