// What an object of this surface is made of. One file declares one; `object-routes.ts` makes its endpoints.
import type {
  Command,
  CustomFields,
  FieldEntity,
  Permission,
  Refusal,
  Result,
} from '../../../ledger/index.js'
import type { CommonFields } from './common.js'
import type { Context } from './context.js'
import type { FieldErrors } from './errors.js'
import type { FieldTable, Said } from './fields.js'
import type { FilterTable } from './filters.js'
import type { Page, Window } from './lists.js'
import type { ListQuery } from './query.js'

export type Stored = { readonly id: number; readonly revision: number }

/** What every object shows. */
export type Common = {
  /** What people call it; never empty. */
  readonly display: string
  readonly description: string | null
  readonly tags: readonly string[]
  readonly customFields: CustomFields
  readonly createdMs: number
  /** Some have to be looked up. */
  readonly updatedMs: () => number
}

/** What a body says, common fields included. */
export type SaidOf<Fields extends FieldTable> = Said<Fields & CommonFields>

export type ObjectKind<Item extends Stored, Fields extends FieldTable> = {
  /** As `ipam/vrfs`, behind `/api/`. */
  readonly path: string
  /** As NetBox calls one, and several. */
  readonly noun: string
  readonly nouns: string
  /** Beside the common ones (common.ts). */
  readonly fields: Fields
  /** Of the short form, beside id, url, display and description. */
  readonly brief: readonly (keyof Fields & string)[]
  /** Beside the common ones. */
  readonly filters: FilterTable<Item>
  /** Whose custom fields it has; absent: none. */
  readonly customFieldsOf?: FieldEntity
  /** Default: `update`. */
  readonly permissions?: { readonly create: Permission; readonly remove: Permission }
  /** Fields in which the objects of one request must differ. */
  readonly unique?: readonly (keyof Fields & string)[]
  /** Fields that a PUT without any of them sets to null; others stay. */
  readonly clearedByPut?: readonly (keyof Fields & string)[]

  readonly find: (id: number, context: Context) => Item | null
  /** What lists are sorted by, before the id. */
  readonly sortedBy: (item: Item, context: Context) => string | number
  /**
   * An array in any order, or else in the order of lists, with null wherever others may have a turn.
   * Filters are checked afterwards; whoever can find fewer candidates by them does.
   */
  readonly all: (
    context: Context,
    filters: ListQuery['filters'],
  ) => Iterable<Item | null> | Promise<Iterable<Item | null>>
  /** From that id on. Default: by looking at all. */
  readonly inIdOrder?: (from: number, context: Context) => Iterable<Item>
  /** Where it can count without looking at all; null: it cannot. */
  readonly page?: (
    filters: ListQuery['filters'],
    window: Window,
    context: Context,
  ) => Promise<Page<Item> | null>
  readonly common: (item: Item, context: Context) => Common
  readonly show: (item: Item, context: Context) => { readonly [Name in keyof Fields]: unknown }

  /** @throws WrongFields */
  readonly create: (said: SaidOf<Fields>, context: Context) => Command
  /** What it takes besides, once the object has its id. */
  readonly createRest?: (item: Item, said: SaidOf<Fields>, context: Context) => readonly Command[]
  /** The first with `ifRevision` from the item; the last gives the object. None: nothing is to change. @throws WrongFields */
  readonly update: (item: Item, said: SaidOf<Fields>, context: Context) => readonly Command[]
  /** @throws ApiError 404 */
  readonly remove: (
    id: number,
    ifRevision: number | null,
    context: Context,
  ) => Command | readonly Command[]
  /** The object in the ledger's answer. */
  readonly made: (result: Result) => Item
  /** Which field a refusal is about; null: none. */
  readonly refused?: (refusal: Refusal, context: Context) => FieldErrors | null
}

/** A kind without its type parameters, as routes use it. */
export type AnyKind = ObjectKind<Stored, FieldTable>

export function defineKind<Item extends Stored, Fields extends FieldTable>(
  kind: ObjectKind<Item, Fields>,
): AnyKind {
  return kind as unknown as AnyKind
}
