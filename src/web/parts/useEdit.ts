// Binds a form to its object as it was when the form opened, so that saving never overwrites what the user has not seen.
import { useRef, useState } from 'react'
import { Refusal } from '../api/call'
import { queryClient } from '../api/client'
import { t } from '../ui/i18n'

/** What a save needs besides the changed fields. */
export type Edit<Row> = {
  /** The object as it was when the form opened. */
  readonly opened: Row
  /** The option of `call`. It is null for an object that has no revision. */
  readonly ifMatch: number | null
}

/** Sends the changes. If the form stays open afterwards, it should return the saved object, for its new revision. */
export type Save<Row, Changes> = (changes: Changes, edit: Edit<Row>) => Promise<unknown>

type EditState<Row> = {
  readonly opened: Row
  /** Whether the object has been deleted, or another one has taken its place. */
  readonly isGone: boolean
  readonly edit: () => Edit<Row>
  /** Calls `send` unless `changes` is empty. @throws Refusal if the object has changed or is gone */
  readonly save: <Changes extends object>(
    changes: Changes,
    send: Save<Row, Changes>,
  ) => Promise<void>
}

type Versioned = { readonly id?: unknown; readonly revision?: unknown }

function revisionOf(row: unknown): number | null {
  const revision = (row as Versioned | null | undefined)?.revision
  return Number.isInteger(revision) ? (revision as number) : null
}

/** @param live the object as the page knows it now, which must exist when the form opens */
export function useEdit<Row extends object>(live: Row | null | undefined): EditState<Row> {
  const [opened] = useState(live as Row)
  // Undefined stands for the live revision, where the node has not named the one that the user has accepted.
  const accepted = useRef<number | null | undefined>(revisionOf(opened))
  const isGone = !live || (live as Versioned).id !== (opened as Versioned).id
  const edit = (): Edit<Row> => ({
    opened,
    ifMatch: accepted.current === undefined ? revisionOf(live) : accepted.current,
  })
  const save: EditState<Row>['save'] = async (changes, send) => {
    if (Object.keys(changes).length === 0) return
    if (isGone) throw new Refusal(404, t('editedIsGone'), undefined)
    try {
      accepted.current = revisionOf(await send(changes, edit())) ?? undefined
    } catch (error) {
      if (!(error instanceof Refusal) || error.status !== 412) throw error
      // The user has now been told, so the next save applies to the version that caused the conflict.
      accepted.current = revisionOf(error.fields) ?? undefined
      void queryClient.invalidateQueries()
      throw new Refusal(error.status, t('editConflict'), undefined)
    }
  }
  return { opened, isGone, edit, save }
}

/**
 * Keeps a panel and its form open when their object leaves the list.
 * @param key what the user has chosen, such as the id in the URL
 * @returns `live`, or else what it last was for this key
 */
export function useLastKnown<Row>(live: Row | null | undefined, key: unknown): Row | undefined {
  const last = useRef<{ readonly key: unknown; readonly row: Row }>(null)
  if (live) last.current = { key, row: live }
  else if (last.current?.key !== key) last.current = null
  return last.current?.row
}
