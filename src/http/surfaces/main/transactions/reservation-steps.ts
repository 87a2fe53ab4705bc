// The steps `reserve` and `unreserve`. Each takes either the fields of its single request, or an address of a network.
import type { StepReference, TransactionStep } from '../../../../ledger/index.js'
import { ApiError } from '../../../answer/api-error.js'
import { ttlMs } from '../../../answer/timestamps.js'
import { refuseFields } from '../addresses/allocation-command.js'
import { cancelCommand, placeCommand } from '../addresses/reservation-command.js'
import { reserveCommand, unreserveCommand } from '../addresses/reservation-view.js'
import type { StepBody } from './transaction-schemas.js'

/** @param prefix prepended to field names in errors, e.g. 'steps[3].reserve.' @throws ApiError 400, 404 */
export function reserveStep(
  body: StepBody<'reserve'>,
  prefix: string,
  nowMs: number,
): TransactionStep {
  const { cidr, network_id: networkId, ip, ttl_hours: hours } = body
  if (cidr !== undefined) {
    refuseFields(body, ['network_id', 'ip', 'until'], prefix, 'it cannot be combined with cidr')
    return placeCommand({ ...body, cidr, reason: body.reason ?? '' })
  }
  if (networkId === undefined) throw missingField(prefix, 'network_id', 'cidr')
  if (ip === undefined) throw missingField(prefix, 'ip', 'cidr')
  refuseFields(body, ['vrf'], prefix, 'it cannot be combined with network_id')
  const input = { ...body, network_id: networkId, ip }
  const command = reserveCommand<StepReference>(input, { nowMs, prefix })
  if (hours === undefined) return command
  refuseFields(body, ['until'], prefix, 'it cannot be combined with ttl_hours')
  const lifetimeMs = ttlMs(hours)
  return { ...command, expiresMs: lifetimeMs === null ? null : nowMs + lifetimeMs }
}

/** @throws ApiError 400, 404 */
export function unreserveStep(body: StepBody<'unreserve'>, prefix: string): TransactionStep {
  const { id, revision = null, ip } = body
  if (id !== undefined) {
    refuseFields(body, ['network_id', 'ip'], prefix, 'it cannot be combined with id')
    return cancelCommand(id, revision)
  }
  if (ip === undefined) throw missingField(prefix, 'ip', 'id')
  refuseFields(body, ['revision'], prefix, 'it needs id')
  return unreserveCommand({ ...body, ip })
}

function missingField(prefix: string, name: string, alternative: string): ApiError {
  const field = `${prefix}${name}`
  const message = `Missing field ${field}; it is needed unless the step has ${alternative}.`
  return new ApiError(400, 'invalid', message, { field })
}
