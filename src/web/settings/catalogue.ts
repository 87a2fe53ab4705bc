// Shared create, update and delete actions for tags, custom fields and teams.

import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Entered, Request } from '../api/request'
import { announce } from '../parts/announce'
import type { Edit } from '../parts/useEdit'
import { t } from '../ui/i18n'

export type Entry = { readonly id: number | string }

type RemovalPath = `/api/${'tags' | 'custom-fields' | 'v1/teams'}/{id}`

type Definition<Row extends Entry, Body> = {
  /** The cache key, which other components that query the same list share. */
  readonly key: readonly string[]
  readonly nameOf: (row: Row) => string
  readonly list: (signal: AbortSignal) => Promise<Row[]>
  readonly create: (body: Body, action: Action) => Promise<Row>
  /** @param changes only the fields that the user has changed */
  readonly change: (
    params: Entry,
    changes: Partial<Body>,
    action: Action,
    edit: Edit<Row>,
  ) => Promise<Row>
  readonly removalPath: RemovalPath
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
    const { create, nameOf } = this.#rows
    const action = new Action()
    const created = await create(body as Body, action)
    await this.#announce(action, t('itemCreated', { name: nameOf(created) }))
  }

  async change(changes: Entered<Body>, edit: Edit<Row>): Promise<void> {
    const { change, nameOf } = this.#rows
    const action = new Action()
    const params = { id: edit.opened.id }
    const changed = await change(params, changes as Partial<Body>, action, edit)
    await this.#announce(action, t('itemSaved', { name: nameOf(changed) }))
  }

  removalOf({ id }: Row): Request<'DELETE', RemovalPath> {
    return { method: 'DELETE', path: this.#rows.removalPath, params: { id } }
  }

  async remove(row: Row): Promise<void> {
    const action = new Action()
    await call(this.removalOf(row), { action })
    await this.#announce(action, t('itemDeleted', { name: this.#rows.nameOf(row) }))
  }

  async #announce(action: Action, text: string): Promise<void> {
    announce(action, text)
    await queryClient.invalidateQueries({ queryKey: this.key })
  }
}
