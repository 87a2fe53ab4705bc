// Shared create, update and delete actions, each with undo, for tags, custom fields, VRFs and teams.
import { call } from '../api/call'
import { queryClient } from '../api/client'
import { t } from '../look/i18n'
import { showNotice } from '../look/Notice'

type Body = Readonly<Record<string, unknown>>

type Options = {
  /** The cache key, if other components query the same list. */
  readonly key?: readonly string[]
  /** The HTTP method for updates. */
  readonly method?: 'PUT' | 'PATCH'
  /** Whether a deletion takes more with it than creating the row again would bring back. */
  readonly isRemovalFinal?: boolean
}

export class Catalogue<Row extends { readonly id: number | string }> {
  readonly path: string
  readonly key: readonly string[]
  readonly #method: 'PUT' | 'PATCH'
  readonly #isRemovalFinal: boolean
  readonly #nameOf: (row: Row) => string
  /** Builds the request body that would recreate the row. */
  readonly #bodyOf: (row: Row) => Body

  constructor(
    path: string,
    nameOf: (row: Row) => string,
    bodyOf: (row: Row) => Body,
    { key = [path], method = 'PUT', isRemovalFinal = false }: Options = {},
  ) {
    this.path = path
    this.key = key
    this.#method = method
    this.#isRemovalFinal = isRemovalFinal
    this.#nameOf = nameOf
    this.#bodyOf = bodyOf
  }

  async create(body: Body): Promise<void> {
    const created = await call<Row>('POST', this.path, body)
    await this.#announce(t('itemCreated', { name: this.#nameOf(created) }), () =>
      this.#delete(created),
    )
  }

  async change(row: Row, changes: Body): Promise<void> {
    const path = `${this.path}/${row.id}`
    const changed = await call<Row>(this.#method, path, changes)
    await this.#announce(t('itemSaved', { name: this.#nameOf(changed) }), () =>
      call(this.#method, path, this.#bodyOf(row)),
    )
  }

  async remove(row: Row): Promise<void> {
    await this.#delete(row)
    const undo = () => call('POST', this.path, this.#bodyOf(row))
    await this.#announce(
      t('itemDeleted', { name: this.#nameOf(row) }),
      this.#isRemovalFinal ? undefined : undo,
    )
  }

  #delete({ id }: Row): Promise<void> {
    return call('DELETE', `${this.path}/${id}`)
  }

  async #announce(text: string, undo?: () => Promise<unknown>): Promise<void> {
    const refresh = (): Promise<void> => queryClient.invalidateQueries({ queryKey: this.key })
    showNotice(text, undo && (() => undo().then(refresh)))
    await refresh()
  }
}
