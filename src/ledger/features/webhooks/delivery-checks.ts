// Validates the leader's report of webhook delivery attempts.
// An event is identified by its position in the change history: `revision` is the log index, and `n` the index
// within that entry. A report's `seen` is the position up to which the webhook's events were attempted.

import { because } from '../../../lib/index.js'
import { checkText } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { invalid, type Refused, refuse } from '../../core/decision.js'
import { TIME_MS_MAX } from '../../declarations/iso-time.js'
import { deliveryEventCodes } from '../../declarations/names.js'
import {
  DELIVERY_ATTEMPTS_MAX,
  REPORTED_ATTEMPTS_MAX,
  type ReportedAttempt,
  WEBHOOKS_OF_CLUSTER_MAX,
} from './commands.js'
import { CHANGE_INDEX_MAX, comparePositions, type HistoryPosition } from './position.js'

/** In code points. */
const ERROR_CHARACTERS_MAX = 500
const STATUS_CODE_MAX = 999

type Reports = Command<'deliveries.record'>['reports']

export function checkReports(context: CommandContext, reports: Reports): Refused | null {
  return (
    checkSize(reports) ??
    firstRefusal(reports, ({ seen, attempts }) => {
      return (
        checkPosition(context, 'seen', seen) ??
        checkOrder(attempts) ??
        firstRefusal(attempts, attempt => checkAttempt(context, attempt))
      )
    })
  )
}

function checkSize(reports: Reports): Refused | null {
  const rows = reports.reduce((sum, { attempts }) => sum + attempts.length, 0)
  if (rows > REPORTED_ATTEMPTS_MAX)
    return refuse({ code: 'too-many-rows', rows, rowsMax: REPORTED_ATTEMPTS_MAX })
  return reports.length <= WEBHOOKS_OF_CLUSTER_MAX
    ? null
    : refuse({ code: 'too-many-rows', rows: reports.length, rowsMax: WEBHOOKS_OF_CLUSTER_MAX })
}

/** A position in the future would make the webhook miss events still to come. */
function checkPosition(
  { revision: currentRevision }: CommandContext,
  field: string,
  { revision, n }: HistoryPosition,
): Refused | null {
  const exists =
    isIntegerIn(revision, { min: 0, max: currentRevision }) &&
    isIntegerIn(n, { min: 0, max: CHANGE_INDEX_MAX })
  return exists ? null : invalid(field, `${revision}.${n}`, 'must be a place in history')
}

/** Out-of-order attempts would be mistaken for duplicates. */
function checkOrder(attempts: readonly ReportedAttempt[]): Refused | null {
  const outOfOrder = attempts.findIndex(({ position }, index) => {
    const before = attempts[index - 1]?.position
    return before !== undefined && comparePositions(before, position) > 0
  })
  return outOfOrder < 0
    ? null
    : invalid('attempts', outOfOrder, 'must be in the order of their positions')
}

function checkAttempt(context: CommandContext, reported: ReportedAttempt): Refused | null {
  const { position, event, attempt, statusCode, responseMs, error, retryMs } = reported
  return (
    checkPosition(context, 'position', position) ??
    (deliveryEventCodes.has(event) ? null : invalid('event', event, 'is no event')) ??
    checkInteger('attempt', attempt, { min: 1, max: DELIVERY_ATTEMPTS_MAX }) ??
    (statusCode === null
      ? null
      : checkInteger('status_code', statusCode, { min: 100, max: STATUS_CODE_MAX })) ??
    (responseMs === null
      ? null
      : checkInteger('response_ms', responseMs, { min: 0, max: TIME_MS_MAX })) ??
    (error === null ? null : checkText('error', error, ERROR_CHARACTERS_MAX)) ??
    checkInteger('retry_ms', retryMs, { min: 0, max: TIME_MS_MAX - context.timeMs })
  )
}

type Bounds = { readonly min: number; readonly max: number }

function checkInteger(field: string, value: number, bounds: Bounds): Refused | null {
  const { min, max } = bounds
  return isIntegerIn(value, bounds)
    ? null
    : invalid(field, value, because('whole-number-between', { min, max }))
}

function isIntegerIn(value: number, { min, max }: Bounds): boolean {
  return Number.isSafeInteger(value) && value >= min && value <= max
}

function firstRefusal<Item>(
  items: readonly Item[],
  check: (item: Item) => Refused | null,
): Refused | null {
  for (const item of items) {
    const refused = check(item)
    if (refused !== null) return refused
  }
  return null
}
