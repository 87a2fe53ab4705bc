// How /api/v1 renders a source and its entries.
import { Type } from '@sinclair/typebox'
import {
  claimText,
  failingSinceMs,
  formatAddress,
  formatCidr,
  isOverdue,
  isSingleAddress,
} from '../../../../ledger/index.js'
import {
  type SourceEntry as Entry,
  type Reads,
  type SeenSource,
  sourceEntryTypes,
} from '../../../../service/index.js'
import { idSchema, nullableTimestampSchema, stringOrNull } from '../../../answer/schema-parts.js'
import { timestampOrNull } from '../../../answer/timestamps.js'
import { nullableTimestampField, timestampField, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { formatId } from '../../../request/ids.js'
import { networkVrf, vrfNameOf } from '../views.js'

const nullableText = (description: string) => Type.String({ nullable: true, description })
const onlyIfWhole = 'null for a scoped token that does not see all entries.'

export const Source = view<SeenSource, Call>('Source', {
  name: [Type.String({ examples: ['aws-prod-eu'] }), ({ source }) => source.name],
  owner: [
    nullableText('The user who created it; null if that user was deleted, or nobody signed in.'),
    ({ source: { userId } }, { view }) =>
      (userId === null ? null : view.reads.identities().user(userId)?.username) ?? null,
  ],
  format: [
    Type.String({ description: 'The format of its listings.' }),
    ({ source }) => source.format,
  ],
  account: [
    nullableText(
      `The cloud accounts or subscriptions of its listings, if any, separated by commas. Also ${onlyIfWhole}`,
    ),
    ({ source, isWhole }) => (isWhole && source.accounts.join(',')) || null,
  ],
  expected_interval_seconds: [
    Type.Integer({ nullable: true, description: 'How often it should run; null if not given.' }),
    ({ source: { expectedIntervalMs: ms } }) => (ms === null ? null : Math.round(ms / 1000)),
  ],
  last_run_at: timestampField(({ source }) => source.lastRunMs),
  last_import_id: [
    nullableText(
      `The import of the last run; null if that run changed nothing. Also ${onlyIfWhole}`,
    ),
    ({ source, isWhole }) => (isWhole ? source.lastImportUid : null),
  ],
  entry_count: [
    Type.Integer({ description: 'The entries that it owns and the caller sees.' }),
    ({ counts }) => counts.entries,
  ],
  missing_count: [
    Type.Integer({ description: 'How many of those are no longer listed.' }),
    ({ counts }) => counts.missing,
  ],
  refused_count: [
    Type.Integer({
      nullable: true,
      description: `The rows refused in the last run; ${onlyIfWhole}`,
    }),
    ({ source, isWhole }) => (isWhole ? source.refusedCount : null),
  ],
  failing_since: [
    {
      ...nullableTimestampSchema,
      description: `Since when every run has had refused rows or an incomplete listing; null if the last run succeeded. Also ${onlyIfWhole}`,
    },
    ({ source, isWhole }) => timestampOrNull(isWhole ? failingSinceMs(source) : null),
  ],
  overdue: [
    Type.Boolean({
      description:
        'Whether its expected interval and a grace period have passed since the last successful run.',
    }),
    ({ source }, { app }) => isOverdue(source, app.nowMs()),
  ],
})

export const SourceEntry = view<Entry, Reads>('SourceEntry', {
  type: [Type.String({ enum: [...sourceEntryTypes] }), ({ type }) => type],
  id: [idSchema('net-123'), idOf],
  value: [Type.String({ description: 'Address, run of addresses, or CIDR.' }), valueText],
  vrf: [networkVrf, vrfOf],
  network_id: [
    nullableText('The network of an allocation or reservation, or the network itself.'),
    ({ type, row }) => {
      const id = type === 'network' ? row.id : row.networkId
      return id === null ? null : formatId.network(id)
    },
  ],
  name: [{ ...stringOrNull, description: 'Its host name, description or reason.' }, nameOf],
  missing_since: nullableTimestampField(({ row }) => row.missingSinceMs ?? null),
})

function idOf({ type, row: { id } }: Entry): string {
  return type === 'reservation' ? formatId.other(type, id) : formatId[type](id)
}

function valueText({ type, row }: Entry): string {
  if (type === 'allocation') return claimText(row)
  const isAddress = type === 'reservation' && isSingleAddress(row)
  return isAddress ? formatAddress(row.family, row.first) : formatCidr(row)
}

/** An address is in its network's VRF, which may have changed since it was allocated. */
function vrfOf({ type, row }: Entry, reads: Reads): string {
  const network = type === 'network' || row.networkId === null ? null : reads.network(row.networkId)
  return vrfNameOf(network ?? row, reads)
}

function nameOf({ type, row }: Entry): string | null {
  if (type === 'network') return row.description
  if (type === 'allocation') return row.hostname ?? row.description
  return row.details?.hostname ?? row.reason
}
