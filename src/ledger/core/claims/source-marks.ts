// The fields by which a network, allocation or reservation belongs to an import source.

import { FOLLOW_VERSION } from '../../declarations/command-versions.js'
import { count, historyAs, optional, time } from '../../declarations/field.js'
import { isoTime } from '../../declarations/iso-time.js'
import type { ValuesOf } from '../../declarations/record.js'
import type { Source } from '../../features/sources/entities.js'
import type { CommandContext } from '../command-context.js'

export const sourceMarks = {
  /** The source that owns the entry. Once that source is forgotten, the id means nothing, so read it with `sourceOf`. */
  sourceId: optional(count),
  /** When a run of the source first did not list the entry. Absent while it is listed. */
  missingSinceMs: optional(
    historyAs('missing_since', time, timeMs =>
      timeMs === undefined ? undefined : isoTime(timeMs),
    ),
  ),
}
export type SourceMarks = ValuesOf<typeof sourceMarks>

export type SourceWarning = {
  readonly code: 'source-ownership-ended'
  readonly what: string
  readonly source: string
}

/** @returns null if no source owns the entry */
export function sourceOf(
  { rows }: Pick<CommandContext, 'rows'>,
  { sourceId }: SourceMarks,
): Source | null {
  return sourceId === undefined ? null : rows.sources.byKey(sourceId)
}

/** Whether the entry belongs to the source whose import is running. */
export function isOwnedByRun(context: CommandContext, { sourceId }: SourceMarks): boolean {
  return sourceId === context.sourceId
}

/** The source that no longer lists the entry; null unless the entry is missing. */
export function sourceMissing(context: CommandContext, entry: SourceMarks): Source | null {
  const isMarked = entry.missingSinceMs !== undefined && context.version >= FOLLOW_VERSION
  return isMarked ? sourceOf(context, entry) : null
}

export function marksOf({ sourceId, missingSinceMs }: SourceMarks): SourceMarks {
  return {
    ...(sourceId !== undefined && { sourceId }),
    ...(missingSinceMs !== undefined && { missingSinceMs }),
  }
}

export function withoutMarks<Entry extends SourceMarks>(entry: Entry): Entry {
  if (entry.sourceId === undefined) return entry
  const { sourceId: _, missingSinceMs: __, ...unowned } = entry
  return unowned as Entry
}

export function warnOfEndedOwnership(
  context: CommandContext,
  entry: SourceMarks,
  what: string,
): void {
  const source = sourceOf(context, entry)
  if (source !== null) context.warn({ code: 'source-ownership-ended', what, source: source.name })
}
