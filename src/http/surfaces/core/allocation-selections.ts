// Allocation lists across all networks: leases by expiry time, and addresses with a MAC conflict.
import { isDhcpLease, type Allocation as Row } from '../../../ledger/index.js'
import { type Reads, visitInSlices } from '../../../service/index.js'
import { invalidValueError } from '../../answer/api-error.js'
import type { Call } from '../../call.js'
import { answerByExpiry, type ExpiryListQuery } from '../../lists/expiry-lists.js'
import { answerPage } from '../../lists/lists.js'
import type { Answer } from '../../route.js'
import { Allocation } from './views.js'

const ROWS_PER_READ = 128

/** `ExpiryListQuery` has the parameters of a list sorted by expiry: `expires_before`, `limit` and `cursor`. */
type Query = ExpiryListQuery & {
  readonly sort?: string
  readonly conflict?: boolean
  readonly dhcp?: boolean
  readonly network_id?: string
  readonly all?: boolean
  readonly ip?: string
  readonly vrf?: string
}

/** @throws ApiError 400 for parameters that cannot be combined */
export async function listExpiringOrConflicting(call: Call, query: Query): Promise<Answer> {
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
      (...page) =>
        query.dhcp === undefined
          ? reads.expiringLeasePage(...page)
          : expiringOfKind(call, query.dhcp, page),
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

/** A page of only DHCP leases, or of only the others. */
async function expiringOfKind(
  call: Call,
  isDhcp: boolean,
  [untilMs, start, limit]: Parameters<Reads['expiringLeasePage']>,
): Promise<Row[]> {
  const found: Row[] = []
  function* rows() {
    for (let after = start; found.length < limit; ) {
      const page = call.view.reads.expiringLeasePage(untilMs, after, ROWS_PER_READ)
      yield* page
      const last = page[ROWS_PER_READ - 1]
      if (last === undefined) return
      after = { expiresMs: last.expiresMs ?? 0, id: last.id }
    }
  }
  await visitInSlices(call.access, rows(), row => {
    if (isDhcpLease(row) === isDhcp) found.push(row)
  })
  return found
}
