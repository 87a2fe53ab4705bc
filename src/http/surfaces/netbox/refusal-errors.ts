// Translates a refusal (the state machine's reason for rejecting a command) to NetBox's error message and status.

import type { Refusal } from '../../../ledger/index.js'
import type { Reads, Refused } from '../../../service/index.js'
import { ApiError } from '../../answer/api-error.js'
import { replayHeaders } from '../../answer/send.js'
import { describeRefusal } from '../../refusals/describe-refusal.js'
import { refusalStatus } from '../../refusals/refusals.js'
import { plainIdFormat } from '../../request/ids.js'
import { type FieldErrors, invalidBody } from './errors.js'

export const NO_SPACE_MESSAGE = 'Insufficient resources are available to satisfy the request.'

const noSpaceCodes: ReadonlySet<Refusal['code']> = new Set<Refusal['code']>([
  'no-space',
  'larger-than-network',
  'pool-exhausted',
  'range-full',
])
const inUseCodes: ReadonlySet<Refusal['code']> = new Set<Refusal['code']>([
  'vrf-in-use',
  'network-in-use',
  'pool-in-use',
  'pool-has-numbers',
  'block-in-use',
  'tag-in-use',
])

/** The ledger's rules that NetBox does not have. */
const ownRuleCodes: ReadonlySet<Refusal['code']> = new Set<Refusal['code']>([
  'claim-in-the-way',
  'range-in-the-way',
  'too-many-ranges',
  'network-in-use',
  'region-reserved',
])

type RequestShape = {
  /** The number of objects in the request. */
  readonly count: number
  readonly isList: boolean
  /** Maps a transaction step to the index of its object in the request. */
  readonly itemIndexOf: (step: number) => number
  /** Translates a refusal to field errors; null if it concerns no particular field. */
  readonly fieldsOf: (refusal: Refusal) => FieldErrors | null
}

/** pynetbox treats any 409 on a POST as "no space left", so most other conflicts are 400. */
export function refusalError(
  { refusal: outer, replayedFrom }: Refused,
  reads: Reads,
  request: RequestShape,
): Error {
  const headers = replayHeaders(replayedFrom)
  // A refused transaction wraps the refusal of the step that failed.
  const [refusal, itemIndex] =
    outer.code === 'step-refused'
      ? [outer.refusal, request.itemIndexOf(outer.step)]
      : [outer, request.itemIndexOf(0)]
  const note = ownRuleCodes.has(refusal.code)
    ? ' NetBox would accept this; see "What differs" in the manual.'
    : ''
  const message = `${describeRefusal(refusal, plainIdFormat, reads).message}${note}`
  const apiError = (status: number, text: string) =>
    new ApiError(status, refusal.code, text, {}, headers)
  if (noSpaceCodes.has(refusal.code)) return apiError(409, `${NO_SPACE_MESSAGE} ${message}`)
  const errors = request.fieldsOf(refusal) ?? invalidField(refusal)
  if (errors !== null) {
    const errorsByItem = Array.from({ length: request.count }, (_, index) =>
      index === itemIndex ? errors : {},
    )
    return invalidBody(request.isList ? errorsByItem : errors)
  }
  if (refusal.code === 'vlan-in-use') {
    const found = `${refusal.networks} dependent objects were found: ${refusal.cidr}`
    return apiError(409, `Unable to delete object. ${found}${refusal.networks > 1 ? ', …' : ''}`)
  }
  if (inUseCodes.has(refusal.code)) return apiError(409, `Unable to delete object. ${message}`)
  const status = refusalStatus(refusal, {})
  return apiError(status === 409 ? 400 : status, message)
}

function invalidField(refusal: Refusal): FieldErrors | null {
  if (refusal.code !== 'invalid') return null
  const { field, value, reason } = refusal
  return { [field]: [`${value === '' ? '' : `${value}: `}${reason}.`] }
}
