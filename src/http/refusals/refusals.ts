// HTTP status and messages for every refusal: a reason why the state machine rejects a command. A new code does not
// compile until it is listed here or in one of the per-topic tables.

import type { Refusal } from '../../ledger/index.js'
import type { ErrorFields } from '../answer/api-error.js'
import { allocationRefusals } from './allocation-refusals.js'
import { catalogueRefusals } from './catalogue-refusals.js'
import { deletionRefusals } from './deletion-refusals.js'
import { dhcpRefusals } from './dhcp-refusals.js'
import { endingRefusals } from './ending-refusals.js'
import { grantRefusals } from './grant-refusals.js'
import { holderRefusals } from './holder-refusals.js'
import { identityRefusals } from './identity-refusals.js'
import { importRefusals } from './import-refusals.js'
import { memberRefusals } from './member-refusals.js'
import { networkRefusals } from './network-refusals.js'
import { personalRefusals } from './personal-refusals.js'
import { poolRefusals } from './pool-refusals.js'
import { rangeRefusals } from './range-refusals.js'
import type { IdFormat, RefusalTable } from './refusal-table.js'
import { regionRefusals } from './region-refusals.js'
import { reservationRefusals } from './reservation-refusals.js'
import { adviceOnParts } from './size-advice.js'
import { zoneRefusals } from './zone-refusals.js'

export const refusals: RefusalTable = {
  invalid: {
    status: 400,
    english: ({ value, field, reason }) =>
      `Invalid value ${value === '' ? '' : `${value} `}for ${field}: ${reason}.`,
    chinese: '请求参数无效',
    fields: ({ field, value }) => ({ field, value }),
  },
  'too-many-rows': {
    status: 409,
    english: ({ rows, rowsMax }) =>
      `This would change ${rows} rows at once, and at most ${rowsMax} are allowed; do it in smaller steps.`,
    chinese: '一次更改的数据过多，请分批进行',
    fields: ({ rows, rowsMax }) => ({ rows, rows_max: rowsMax }),
  },
  'too-many-bytes': {
    status: 409,
    english: ({ command, bytesMax }) =>
      `This would add more than ${bytesMax / 2 ** 20} MiB to the audit log, which is too much for one change. ${adviceOnParts(command)}`,
    chinese: '一次更改的数据量过大，请分批进行',
    fields: ({ bytesMax }) => ({ max_mib: bytesMax / 2 ** 20 }),
  },
  'revision-mismatch': {
    status: 412,
    english: ({ actual, expected }) =>
      `The revision is ${actual}, not ${expected}: someone changed it since you read it. Read it again.`,
    chinese: '数据已被他人修改，请重新读取',
    fields: ({ actual }) => ({ revision: actual }),
  },
  'idempotency-key-reused': {
    status: 422,
    english: () =>
      'This Idempotency-Key was used before with a different request; use a new key for a new request.',
    chinese: '该Idempotency-Key已用于其他请求',
  },
  'step-refused': {
    status: 409,
    english: (refusal, idFormat) =>
      stepMessage(refusal.step, refusalMessage(refusal.refusal, idFormat)),
    chinese: '某一步骤被拒绝，未做任何更改',
    fields: (refusal, idFormat) => ({
      ...refusalFields(refusal.refusal, idFormat),
      step: refusal.step,
      step_reason: refusal.refusal.code,
    }),
  },
  'stale-request': {
    status: 503,
    english: () =>
      'The request had no effect because the node that received it restarted; send it again.',
    chinese: '请求已过时，请重新发送',
    fields: () => ({ outcome: 'known' }),
  },
  'internal-error': {
    status: 500,
    english: () =>
      "This request met a bug in the server; the node's log has the details. Read the current state before you try another way.",
    chinese: '服务器内部错误，详情见节点日志',
    // One node cannot tell a bug from its own damage, in which case the others have applied the command.
    fields: () => ({ outcome: 'unknown' }),
  },
  ...networkRefusals,
  ...rangeRefusals,
  ...holderRefusals,
  ...endingRefusals,
  ...zoneRefusals,
  ...deletionRefusals,
  ...dhcpRefusals,
  ...allocationRefusals,
  ...reservationRefusals,
  ...poolRefusals,
  ...regionRefusals,
  ...personalRefusals,
  ...importRefusals,
  ...catalogueRefusals,
  ...identityRefusals,
  ...grantRefusals,
  ...memberRefusals,
}

/** Statuses that an API uses instead of those in the table. */
export type StatusOverrides = { readonly [Code in Refusal['code']]?: number }

/** A bulk operation takes the status of its refused step. */
export function refusalStatus(refusal: Refusal, overrides: StatusOverrides): number {
  if (refusal.code === 'step-refused') return refusalStatus(refusal.refusal, overrides)
  return overrides[refusal.code] ?? refusals[refusal.code].status
}

export function refusalMessage(refusal: Refusal, idFormat: IdFormat): string {
  // The cast is safe: the table's type ties each entry to its code.
  return refusals[refusal.code].english(refusal as never, idFormat)
}

export function refusalFields(refusal: Refusal, idFormat: IdFormat): ErrorFields {
  return refusals[refusal.code].fields?.(refusal as never, idFormat) ?? {}
}

export function stepMessage(step: number, ownMessage: string): string {
  return `Step ${step} was refused, so nothing was done. ${ownMessage}`
}
