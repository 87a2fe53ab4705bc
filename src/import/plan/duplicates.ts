// Gives the verdict on a second row of one address.
import { isDeepStrictEqual } from 'node:util'
import { clause } from '../clauses/clause.js'
import { excerptOf } from '../fitting.js'
import type { ItemRow } from '../rows.js'
import { refused, unchangedVerdict, type Verdict } from './verdict.js'

/** An exact duplicate counts as unchanged, as does a further holder of a shared address; a conflicting one is refused. */
export function verdictForDuplicate(seen: ItemRow, { row, item }: ItemRow): Verdict {
  if (isDeepStrictEqual(seen.item, item))
    return unchangedVerdict(clause('row-row-same', { row: seen.row }))
  const [name] = item.type === 'address' && item.holders?.length === 1 ? item.holders : []
  if (name && seen.item.type === 'address' && seen.item.shared && seen.item.holders?.includes(name))
    return unchangedVerdict(clause('row-further-holder', { name: excerptOf(name), row: seen.row }))
  const [one, other] = [nameIn(seen.item), nameIn(item)]
  return refused(
    clause('row-rows-differ', { first: seen.row, second: row, one, other }),
    clause('row-first-counts'),
  )
}

function nameIn(item: ItemRow['item']): string {
  const hostname = 'hostname' in item ? item.hostname : null
  const description = 'description' in item ? item.description : null
  return hostname ?? description?.split('\n')[0] ?? 'nameless'
}
