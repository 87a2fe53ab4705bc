// Gives the verdict on a second row of one address.
import { isDeepStrictEqual } from 'node:util'
import { excerptOf } from '../fitting.js'
import type { ItemRow } from '../rows.js'
import { refused, unchangedVerdict, type Verdict } from './verdict.js'

/** An exact duplicate counts as unchanged, as does a further holder of a shared address; a conflicting one is refused. */
export function verdictForDuplicate(seen: ItemRow, { row, item }: ItemRow): Verdict {
  if (isDeepStrictEqual(seen.item, item)) return unchangedVerdict(`row ${seen.row} says the same`)
  const [name] = item.type === 'address' && item.holders?.length === 1 ? item.holders : []
  if (name && seen.item.type === 'address' && seen.item.shared && seen.item.holders?.includes(name))
    return unchangedVerdict(`it is the holder ${excerptOf(name)} of the address in row ${seen.row}`)
  const names = [nameIn(seen.item), nameIn(item)]
  return refused(
    `rows ${seen.row} and ${row} both have it, as ${names[0]} and as ${names[1]}; the first one counts`,
  )
}

function nameIn(item: ItemRow['item']): string {
  const hostname = 'hostname' in item ? item.hostname : null
  const description = 'description' in item ? item.description : null
  return hostname ?? description?.split('\n')[0] ?? 'nameless'
}
