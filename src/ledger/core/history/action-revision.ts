// An action is what a user did in one step, and is one row of the history. It is one revision, unless these rows join
// several. They are kept apart from the history's lines, so that a downgrade can drop them without breaking the hash chain.
import { count, flag, maybe, oneOf, text, time } from '../../declarations/field.js'
import { actionKinds } from '../../declarations/names.js'
import { type RecordOf, record } from '../../declarations/record.js'
import type { RecordRows } from '../../declarations/rows.js'

export const ActionRevision = record({
  /** A revision that has recorded a change. */
  id: count,
  /** The action's first revision, which identifies it. The history may have lost that revision since. */
  firstRevision: count,
  timeMs: time,
  kind: oneOf(actionKinds),
  /** The uid of the import, or the action id that the requests carried; null if there was none. */
  uid: maybe(text),
  /** The user who sent the action id. It is null for an anonymous caller, and for an import, which an admin may resume. */
  userId: maybe(count),
  /** The revision that this one undoes. For the undo of an import, it is the import's first revision, if that is known. */
  undoes: maybe(count),
  /** The first revision of the action to which `undoes` belongs. */
  undoneAction: maybe(count),
  /** The remaining fields describe an import, because the history outlives its record. `name` is the file's name. */
  name: maybe(text),
  rowCount: maybe(count),
  /** Set if the import is a run of this source. */
  sourceName: maybe(text),
  /** Whether the import copies networks. Its name then lists the pairs of CIDRs. */
  isCopy: flag,
})
export type ActionRevision = RecordOf<typeof ActionRevision>

/** What the revisions of one action have in common. */
export type ActionKey = Pick<ActionRevision, 'kind' | 'userId'> & { readonly uid: string }

/** Up to `limit` rows below the revision `before`, newest first. */
export type RevisionWindow = { readonly before?: number; readonly limit: number }

export interface ActionReads {
  /** null if the revision is an action of its own, and no undo. */
  of(revision: number): ActionRevision | null
  revisionsOf(firstRevision: number, window: RevisionWindow): ActionRevision[]
  /** The revisions that undid the action with this first revision, or a part of it. */
  undosOf(firstRevision: number, window: RevisionWindow): ActionRevision[]
  newestWith(key: ActionKey): ActionRevision | null
}

/** Pruning the history deletes these rows too. */
export interface ActionRows extends ActionReads, Pick<RecordRows<ActionRevision>, 'save'> {}

/** How a request joins an action: by the id that the client chose, or as a further command of the same request. */
export type ActionLink = { readonly id: string } | { readonly afterRevision: number }
