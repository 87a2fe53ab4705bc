// Allocation lists across all networks: leases by expiry time, and addresses with a MAC conflict.
import type { Allocation as Row } from '../../../../ledger/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'
import { answerByExpiry, type ExpiryListQuery } from '../../../lists/expiry-lists.js'
import { answerPage } from '../../../lists/lists.js'
import type { Answer } from '../../../route.js'
import { Allocation } from '../views.js'

/** `ExpiryListQuery` has the parameters of a list sorted by expiry: `expires_before`, `limit` and `cursor`. */
export type AllocationsQuery = ExpiryListQuery & {
  readonly sort?: string
  readonly conflict?: boolean
  readonly network_id?: string
  readonly all?: boolean
  readonly ip?: string
  readonly vrf?: string
}

/** @throws ApiError 400 for parameters that cannot be combined */
export function listExpiringOrConflicting(call: Call, query: AllocationsQuery): Answer {
  const selector = query.conflict === true ? 'conflict' : 'sort'
  for (const field of ['network_id', 'all', 'ip', 'vrf'] as const)
    if (query[field] !== undefined)
      throw invalidValueError(field, query[field], `it cannot be combined with ${selector}`)
  const { reads } = call.view
  const render = (row: Row) => Allocation.toJson(row, reads)
  if (query.conflict !== true)
    return answerByExpiry(
      call,
      query,
      (untilMs, after, limit) => reads.expiringLeasePage(untilMs, after, limit),
      render,
    )
  if (query.sort !== undefined)
    throw invalidValueError('sort', query.sort, 'it cannot be combined with conflict')
  return answerPage(call, query, {
    page: page => reads.conflictPage(page),
    idOf: ({ id }) => id,
    render,
  })
}
