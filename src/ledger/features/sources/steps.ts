// The import steps that change or remove the entries of a source, and the records needed to undo them.

import type { SourceMarks } from '../../core/claims/source-marks.js'
import type { Image } from '../../declarations/image.js'

export type SourceEntryKind = 'network' | 'allocation' | 'reservation'
export type EntryReference = { readonly kind: SourceEntryKind; readonly id: number }

/** Marking an entry as missing keeps an earlier mark, because the delay counts from the first run that missed it. */
export type MarkStep = EntryReference & {
  readonly type: 'source.adopt' | 'source.mark-missing' | 'source.mark-listed'
  readonly ifRevision: number | null
}
/** Releases an allocation, cancels a reservation, or deletes a network. */
export type RemoveStep = EntryReference & {
  readonly type: 'source.remove'
  readonly ifRevision: number
}
/** Gives the entry to another source, whose last run listed it. */
export type HandOverStep = EntryReference & {
  readonly type: 'source.hand-over'
  readonly ifRevision: number | null
  readonly toSourceId: number
}
/** Flags a reservation as a cloud's. It is the only one of these steps that an import without a source may have. */
export type CloudStep = {
  readonly type: 'reservation.mark-cloud'
  readonly id: number
  readonly ifRevision: number | null
}
export type SourceStep = MarkStep | RemoveStep | HandOverStep | CloudStep

export function isSourceStep(step: { readonly type: string }): step is SourceStep {
  return step.type.startsWith('source.') || step.type === 'reservation.mark-cloud'
}

export type EntryMarks = SourceMarks & { readonly isCloud?: boolean }

/** The undo writes `before` if the entry still has the marks `after`. Other edits since then do not prevent it. */
export type MarkUndo = {
  readonly marked: EntryReference
  readonly before: EntryMarks
  readonly after: EntryMarks
}
/** `timeMs` tells this removal from a later one of the same entry. */
export type RemovalUndo = { readonly timeMs: number } & (
  | { readonly removed: 'allocation' | 'reservation'; readonly id: number }
  | {
      readonly removed: 'network'
      readonly id: number
      /** The network's last image, which is kept here because the history may be pruned before the undo. */
      readonly image: Image
      readonly creatorId: number | null
      /** The reservations that ended with it. */
      readonly reservationIds: readonly number[]
      /** Set if its other contents went to its parent. */
      readonly isHandedOver?: true
    }
)
export type SourceUndo = MarkUndo | RemovalUndo
