// Tells a client that reads a list in pages how long the whole list is.
import { Type } from '@sinclair/typebox'
import type { Answer } from '../route.js'

export const countParameter = Type.Optional(
  Type.Boolean({
    description:
      'true, with limit: the header X-Total-Count has the number of matches on all pages.',
  }),
)

/** @param answer null if the whole list was streamed */
export function withTotal(answer: Answer | null, total: number): Answer | null {
  return (
    answer && { ...answer, headers: [...(answer.headers ?? []), 'X-Total-Count', String(total)] }
  )
}
