// Reads the revision that an allocation must still have for its release to go ahead, from the body or from If-Match.
import { invalidValueError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'
import { ifMatchRevision, ifMatchTags, revisionsOf } from '../../../request/request-headers.js'

/** @returns null if neither is given @throws ApiError 400 when both are given and differ */
export function releaseRevision(call: Call, revision: number | undefined): number | null {
  const headerRevision = ifMatchRevision(call)
  const isInHeader = revisionsOf(ifMatchTags(call) ?? []).includes(revision ?? 0)
  if (headerRevision !== null && revision !== undefined && !isInHeader)
    throw invalidValueError('revision', revision, `If-Match says ${headerRevision}`)
  return revision ?? headerRevision
}
