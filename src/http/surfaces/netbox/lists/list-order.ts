// List ordering. A row's position is its sort key, so it works as a cursor even after the row is deleted.
import { filtersOf } from '../common-fields.js'
import type { Context } from '../context.js'
import { invalidBody } from '../errors.js'
import type { AnyKind, ShownKind, StoredObject } from '../object-kind.js'

/** A row's sort values, followed by its id. */
export type SortPosition = readonly (string | number)[]

export type ListOrder = {
  readonly positionOf: (item: StoredObject) => SortPosition
  readonly compare: (left: SortPosition, right: SortPosition) => number
  /** Whether this is the object type's default order. */
  readonly isDefault: boolean
}

/**
 * @param kind the NetBox object type; it can be sorted by any field that it can be filtered by
 * @param ordering field names, with a leading `-` for descending order
 * @throws ApiError 400
 */
export function listOrder(
  kind: ShownKind & Pick<AnyKind, 'defaultSortKey'>,
  ordering: readonly string[],
  context: Context,
): ListOrder {
  const filters = filtersOf(kind)
  const requested = ordering.map(text => {
    const name = text.replace(/^-/, '')
    const filter = Object.hasOwn(filters, name) ? filters[name] : undefined
    if (filter === undefined) throw invalidBody({ ordering: [`Cannot order by ${name}.`] })
    return filter.read
  })
  const signs = ordering.map(text => (text.startsWith('-') ? -1 : 1))
  const readers = requested.length === 0 ? [kind.defaultSortKey] : requested
  return {
    isDefault: readers.length === 1 && readers[0] === kind.defaultSortKey && signs[0] !== -1,
    positionOf: item => [...readers.map(read => sortable(read(item, context))), item.id],
    compare: (left, right) => {
      const firstDifference = left.findIndex((value, index) => value !== right[index])
      if (firstDifference < 0) return 0
      return (
        (signs[firstDifference] ?? 1) *
        (isLess(left[firstDifference], right[firstDifference]) ? -1 : 1)
      )
    },
  }
}

function sortable(value: unknown): string | number {
  return typeof value === 'number' ? value : String(value ?? '')
}

function isLess(left: unknown, right: unknown): boolean {
  if (typeof left === 'number' && typeof right === 'number') return left < right
  return String(left) < String(right)
}
