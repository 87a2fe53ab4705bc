// Gives the verdict on a second row of one address.
import { isDeepStrictEqual } from 'node:util'
import { excerptOf } from '../../cells/field-limits.js'
import { clause } from '../../clauses/clause.js'
import type { ItemRow, Place } from '../../rows.js'
import { refused, unchangedVerdict, type Verdict } from '../verdict.js'

/** An exact duplicate counts as unchanged, as does a further holder of a shared address; a conflicting one is refused. */
export function verdictForDuplicate(seen: ItemRow, { row, sheet, item }: ItemRow): Verdict {
  const first = numberOf(seen, seen.sheet !== sheet)
  if (isDeepStrictEqual(seen.item, item))
    return unchangedVerdict(clause('row-row-same', { row: first }))
  const [name] = item.type === 'address' && item.holders?.length === 1 ? item.holders : []
  if (name && seen.item.type === 'address' && seen.item.shared && seen.item.holders?.includes(name))
    return unchangedVerdict(clause('row-further-holder', { name: excerptOf(name), row: seen.row }))
  const [one, other] = [nameIn(seen.item), nameIn(item)]
  const second = numberOf({ row, sheet }, seen.sheet !== sheet)
  return refused(
    clause('row-rows-differ', { first, second, one, other }),
    clause('row-first-counts'),
  )
}

/** A row's number says little if the other row is on another sheet. */
function numberOf({ row, sheet }: Place, namesSheet: boolean): string {
  return namesSheet && sheet !== null ? `${row} (${excerptOf(sheet)})` : String(row)
}

function nameIn(item: ItemRow['item']): string {
  const hostname = 'hostname' in item ? item.hostname : null
  const description = 'description' in item ? item.description : null
  return hostname ?? description?.split('\n')[0] ?? 'nameless'
}
