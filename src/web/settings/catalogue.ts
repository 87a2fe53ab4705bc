// Shared create, update and delete actions, each with undo, for tags, custom fields, VRFs and teams.
import { queryClient } from '../api/client'
import type { Entered } from '../api/request'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'

export type Entry = { readonly id: number | string }

type Definition<Row extends Entry, Body> = {
  /** The cache key, which other components that query the same list share. */
  readonly key: readonly string[]
  readonly nameOf: (row: Row) => string
  /** Builds the request body that would recreate the row. */
  readonly bodyOf: (row: Row) => NoInfer<Body>
  readonly list: (signal: AbortSignal) => Promise<Row[]>
  readonly create: (body: Body) => Promise<Row>
  readonly change: (params: Entry, body: Body) => Promise<Row>
  readonly remove: (params: Entry) => Promise<unknown>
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
    const { create, remove, nameOf } = this.#rows
    const created = await create(body as Body)
    await this.#announce(t('itemCreated', { name: nameOf(created) }), () =>
      remove({ id: created.id }),
    )
  }

  async change(row: Row, changes: Entered<Body>): Promise<void> {
    const { change, nameOf, bodyOf } = this.#rows
    const params = { id: row.id }
    const changed = await change(params, changes as Body)
    await this.#announce(t('itemSaved', { name: nameOf(changed) }), () =>
      change(params, bodyOf(row)),
    )
  }

  async remove(row: Row): Promise<void> {
    const { create, remove, nameOf, bodyOf, isRemovalFinal } = this.#rows
    await remove({ id: row.id })
    const undo = () => create(bodyOf(row))
    await this.#announce(t('itemDeleted', { name: nameOf(row) }), isRemovalFinal ? undefined : undo)
  }

  async #announce(text: string, undo?: () => Promise<unknown>): Promise<void> {
    const refresh = (): Promise<void> => queryClient.invalidateQueries({ queryKey: this.key })
    showNotice(text, undo && (() => undo().then(refresh)))
    await refresh()
  }
}
