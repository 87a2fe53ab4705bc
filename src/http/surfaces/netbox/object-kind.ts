// A "kind" describes one NetBox object type, such as VRFs. `object-routes.ts` builds the endpoints from it.
import type {
  Command,
  CustomFields,
  FieldEntity,
  Permission,
  Refusal,
  Result,
} from '../../../ledger/index.js'
import type { Body } from './bodies.js'
import type { CommonFields } from './common-fields.js'
import type { Context } from './context.js'
import type { FieldErrors } from './errors.js'
import type { FieldTable, ParsedBody } from './fields.js'
import type { FilterTable } from './lists/filters.js'
import type { Page, Window } from './lists/lists.js'
import type { ListQuery } from './lists/query.js'

/** The minimum that a stored object has. */
export type StoredObject = { readonly id: number; readonly revision: number }

/** The values behind the response fields that every object has. */
export type CommonValues = {
  /** Display name; never empty. */
  readonly display: string
  readonly description: string | null
  readonly tags: readonly string[]
  readonly customFields: CustomFields
  readonly createdMs: number
  /** A function, because some kinds need a lookup for it. */
  readonly updatedMs: () => number
}

/** A parsed request body, including the common fields. */
export type InputOf<Fields extends FieldTable> = ParsedBody<Fields & CommonFields>

export type ObjectKind<Item extends StoredObject, Fields extends FieldTable> = {
  /** The path under `/api/`, such as `ipam/vrfs`. */
  readonly path: string
  /** NetBox's singular and plural names. */
  readonly noun: string
  /** The name of the response's schema, if another kind has the same `noun` but other fields. */
  readonly schemaName?: string
  readonly nouns: string
  /** This kind's own fields, in addition to those in common-fields.ts. */
  readonly fields: Fields
  /** The fields of the brief form, in addition to id, url, display and description. */
  readonly brief: readonly string[]
  /** In addition to the common filters. */
  readonly filters: FilterTable<Item>
  /** The entity type whose custom field definitions apply, if any. */
  readonly customFieldsOf?: FieldEntity
  /** The permissions needed to create and to delete an object. Both default to `update`. */
  readonly permissions?: { readonly create: Permission; readonly remove: Permission }
  /** Fields whose values may not repeat among the objects of one bulk request. */
  readonly unique?: readonly (keyof Fields & string)[]
  /** The fields that an update writes although its body omits them or leaves them unchanged. */
  readonly impliedChanges?: (item: Item, body: Body, context: Context) => Body

  /** Awaited before a read of one object or a list, for work that `find`, `all` and `show` could not divide. */
  readonly prepareRead?: (context: Context) => Promise<void>
  readonly find: (id: number, context: Context) => Item | null
  /** What lists are sorted by, before the id. */
  readonly defaultSortKey: (item: Item, context: Context) => string | number
  /**
   * The candidates for a list. The caller filters them, so `filters` may be ignored. An array may be in any order; any
   * other iterable must be in `defaultSortKey` order, and may yield null to let the caller pause.
   */
  readonly all: (
    context: Context,
    filters: ListQuery['filters'],
  ) => Iterable<Item | null> | Promise<Iterable<Item | null>>
  /** Iterates in id order, starting at `from`. Without it, paging by id scans everything. */
  readonly inIdOrder?: (
    from: number,
    context: Context,
    filters: ListQuery['filters'],
  ) => Promise<Iterable<Item | null>>
  /** A fast path that gets a page and total without a scan. Returns null if the filters rule that out. */
  readonly page?: (
    filters: ListQuery['filters'],
    window: Window,
    context: Context,
    matches: (item: Item) => boolean,
  ) => Promise<Page<Item> | null>
  /** The number of all objects, if counters have it. An unfiltered list then reads `all` only up to its page. */
  readonly count?: (context: Context) => number | null
  /** Extracts the values for the common fields. */
  readonly common: (item: Item, context: Context) => CommonValues
  /** Builds the response fields that only this kind has. */
  readonly show: (item: Item, context: Context) => { readonly [Name in keyof Fields]: unknown }
  /**
   * Response fields that count related objects and may need time slices to do so. Each function is called once per
   * response, and only if its field is selected. It returns the counts by id, and may leave out those that are 0.
   */
  readonly slicedCounts?: {
    readonly [field: string]: (
      ids: readonly number[],
      context: Context,
    ) => Promise<ReadonlyMap<number, number>>
  }

  /** @throws WrongFields */
  readonly create: (input: InputOf<Fields>, context: Context) => Command | readonly Command[]
  /** Picks the response for each body, if creating one object stores several. */
  readonly createdFor?: (bodies: readonly Body[], stored: readonly Item[]) => readonly Item[]
  /**
   * The commands for an update; empty if nothing changes. The first must check the item's revision, and the last must
   * return the object.
   * @throws WrongFields
   */
  readonly update: (item: Item, input: InputOf<Fields>, context: Context) => readonly Command[]
  /** Whether a deletion takes the parameter `with_contents`, which NetBox does not have. */
  readonly hasContents?: true
  /** @throws ApiError 404 */
  readonly remove: (
    id: number,
    ifRevision: number | null,
    context: Context,
    withContents: boolean,
  ) => Command | readonly Command[]
  /** Extracts the object from the result of a command or step; null if that only prepared for it. */
  readonly fromResult: (result: Result) => Item | null
  /** The refusal which, like a revision mismatch, means that the commands were built from outdated state. */
  readonly outdatedIf?: Refusal['code']
  /** Translates the reason a command was rejected to field errors; null if it concerns no particular field. */
  readonly refusalErrors?: (refusal: Refusal, context: Context) => FieldErrors | null
}

/** A kind without its type parameters, as routes use it. */
export type AnyKind = ObjectKind<StoredObject, FieldTable>

type NotForShowing = 'defaultSortKey' | 'all' | 'create' | 'update' | 'remove' | 'fromResult'

/** Enough to show and filter objects. A kind that is only this lists them itself, and nothing writes them. */
export type ShownKind = Omit<AnyKind, NotForShowing>

export function defineShownKind<Item extends StoredObject, Fields extends FieldTable>(
  kind: Omit<ObjectKind<Item, Fields>, NotForShowing>,
): ShownKind {
  return kind as unknown as ShownKind
}

export function defineKind<Item extends StoredObject, Fields extends FieldTable>(
  kind: ObjectKind<Item, Fields>,
): AnyKind {
  return kind as unknown as AnyKind
}
