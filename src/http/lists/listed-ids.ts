// Reads many rows by their ids, so that a client does not need one request for each.
import { Type } from '@sinclair/typebox'
import { visitInSlices } from '../../service/index.js'
import { invalidValueError } from '../answer/api-error.js'
import type { Call } from '../call.js'
import { parseId } from '../request/ids.js'
import type { Answer } from '../route.js'
import { splitCommaList } from './tag-filter.js'

const IDS_MAX = 200
/** A row can take many reads, such as those of its namesakes. */
const ROWS_PER_CHECK = 1

export const idsParameter = (meaning: string, example: string) =>
  Type.Optional(
    Type.String({
      maxLength: 8000,
      examples: [example],
      description: `${meaning} Up to ${IDS_MAX} ids, comma-separated; unknown ones are left out. It takes no other parameter, except a \`limit\` that has room for all of them.`,
    }),
  )

type ListedIds = {
  /** The query parameter that has the ids. */
  readonly name: string
  readonly entity: Parameters<typeof parseId>[0]
  /** @returns the row as JSON; null if there is none that the caller may see */
  readonly render: (id: number) => string | null
}

/** The rows are in the order of the ids. @throws ApiError 400 */
export async function answerListedIds(
  call: Call,
  query: Readonly<Record<string, unknown>>,
  { name, entity, render }: ListedIds,
): Promise<Answer> {
  const texts = new Set(splitCommaList(String(query[name])))
  // Clients that page through every list always send a limit. The answer has no further pages, so all rows must fit.
  const allowed = Number(query.limit) >= texts.size ? [name, 'limit'] : [name]
  const other = Object.keys(query).find(key => !allowed.includes(key) && query[key] !== undefined)
  if (other !== undefined)
    throw invalidValueError(other, query[other], `it cannot be combined with ${name}`)
  if (texts.size > IDS_MAX)
    throw invalidValueError(name, query[name], `it must have at most ${IDS_MAX} ids`)
  const rows: string[] = []
  const visit = (text: string): void => {
    const id = parseId(entity, text)
    const row = id === null ? null : render(id)
    if (row !== null) rows.push(row)
  }
  await visitInSlices(call.access, texts, visit, ROWS_PER_CHECK)
  return { status: 200, body: `[${rows.join(',')}]` }
}
