// The fields `source` and `missing_since`, which networks, allocations and reservations have while a source owns them.
import { Type } from '@sinclair/typebox'
import type { Allocation, Network, Reservation } from '../../../../ledger/index.js'
import type { Reads } from '../../../../service/index.js'
import { timestampOptions } from '../../../answer/schema-parts.js'
import { timestamp } from '../../../answer/timestamps.js'
import type { ViewFields } from '../../../answer/view.js'

type Entry = Network | Allocation | Reservation

export const sourceSchemas = {
  source: Type.Optional(
    Type.String({
      readOnly: true,
      description: 'The name of the import source that owns it. Omitted if there is none.',
    }),
  ),
  missing_since: Type.Optional(
    Type.String({
      ...timestampOptions,
      readOnly: true,
      description: 'The time of the first run of its source that did not list it, else omitted.',
    }),
  ),
}

/** An entry keeps the id of a forgotten source, and also keeps it after it has ended, so that an undo restores it. */
export function sourceNameOf(entry: Entry, reads: Reads): string | undefined {
  if (entry.sourceId === undefined) return undefined
  const hasEnded = 'status' in entry && entry.status !== 'allocated' && entry.status !== 'active'
  return hasEnded ? undefined : reads.sources.byId(entry.sourceId)?.name
}

export function missingSinceOf(entry: Entry, reads: Reads): string | undefined {
  const { missingSinceMs: sinceMs } = entry
  const isMissing = sinceMs !== undefined && sourceNameOf(entry, reads) !== undefined
  return isMissing ? timestamp(sinceMs) : undefined
}

export function sourceFields<Context>(
  readsOf: (context: Context) => Reads,
): ViewFields<Entry, Context> {
  return {
    source: [sourceSchemas.source, (entry, context) => sourceNameOf(entry, readsOf(context))],
    missing_since: [
      sourceSchemas.missing_since,
      (entry, context) => missingSinceOf(entry, readsOf(context)),
    ],
  }
}
