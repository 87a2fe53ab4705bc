// Shared create, update and delete actions, each with undo, for tags, custom fields, VRFs and teams.

import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Entered, Request } from '../api/request'
import { changedFields } from '../parts/changed-fields'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'

export type Entry = { readonly id: number | string }

type RemovalPath = `/api/${'tags' | 'custom-fields' | 'v1/vrfs' | 'v1/teams'}/{id}`

type Definition<Row extends Entry, Body> = {
  /** The cache key, which other components that query the same list share. */
  readonly key: readonly string[]
  readonly nameOf: (row: Row) => string
  /** Builds the request body that would recreate the row. */
  readonly bodyOf: (row: Row) => NoInfer<Body>
  readonly list: (signal: AbortSignal) => Promise<Row[]>
  readonly create: (body: Body) => Promise<Row>
  /** @param changes only the fields that differ from `before` */
  readonly change: (params: Entry, changes: Partial<Body>, before: Partial<Body>) => Promise<Row>
  /** By default, a change is undone by sending the former values of the changed fields. */
  readonly undoChange?: (before: Row, after: Row) => Promise<unknown>
  /** Whether the creation did more than deleting the row would take back. */
  readonly isCreationFinal?: (row: Row) => boolean
  readonly removalPath: RemovalPath
  /** Whether a deletion takes more with it than creating the row again would bring back. */
  readonly isRemovalFinal?: boolean
}

export class Catalogue<Row extends Entry, Body> {
  readonly key: readonly string[]
  readonly #rows: Definition<Row, Body>

  constructor(definition: Definition<Row, Body>) {
    this.key = definition.key
    this.#rows = definition
  }

  list(signal: AbortSignal): Promise<Row[]> {
    return this.#rows.list(signal)
  }

  async create(body: Entered<Body>): Promise<void> {
    const { create, nameOf, isCreationFinal } = this.#rows
    const created = await create(body as Body)
    const undo = isCreationFinal?.(created) ? undefined : () => call(this.removalOf(created))
    await this.#announce(t('itemCreated', { name: nameOf(created) }), undo)
  }

  /** @param opened what the form held before the user edited it */
  async change(row: Row, opened: Entered<Body>, entered: Entered<Body>): Promise<void> {
    const { change, nameOf, undoChange } = this.#rows
    const params = { id: row.id }
    const before = opened as Partial<Body>
    const after = entered as Partial<Body>
    const changes = changedFields(before, after)
    if (Object.keys(changes).length === 0) return
    const changed = await change(params, changes, before)
    await this.#announce(t('itemSaved', { name: nameOf(changed) }), () =>
      undoChange ? undoChange(row, changed) : change(params, changedFields(after, before), after),
    )
  }

  removalOf({ id }: Row): Request<'DELETE', RemovalPath> {
    return { method: 'DELETE', path: this.#rows.removalPath, params: { id } }
  }

  async remove(row: Row): Promise<void> {
    const { create, nameOf, bodyOf, isRemovalFinal } = this.#rows
    await call(this.removalOf(row))
    const undo = () => create(bodyOf(row))
    await this.#announce(t('itemDeleted', { name: nameOf(row) }), isRemovalFinal ? undefined : undo)
  }

  async #announce(text: string, undo?: () => Promise<unknown>): Promise<void> {
    const refresh = (): Promise<void> => queryClient.invalidateQueries({ queryKey: this.key })
    showNotice(text, undo && (() => undo().then(refresh)))
    await refresh()
  }
}
