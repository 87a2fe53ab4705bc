// Rebuilds a pool's GET response, including allocations. An update that sends the whole object back is compared with
// it, to check that its read-only fields are unchanged.
import type { TSchema } from '@sinclair/typebox'
import type { Call } from '../../call.js'
import { commaSeparatedJson, type InnerListSource } from '../../lists/lists.js'
import type { Shown } from '../../request/read-only-fields.js'
import { poolDetailJsonHead } from './schemas.js'

type FoundPool<Item> = {
  /** As JSON text, without its allocations. */
  readonly pool: string
  /** Reads and renders the pool's allocations. */
  readonly allocations: Omit<InnerListSource<Item>, 'head'>
}

export function poolResourceWithAllocations<Item>(
  schema: TSchema,
  find: (call: Call) => Promise<FoundPool<Item>>,
): Shown {
  return {
    schema,
    read: async (call, { allocations: sent }) => {
      const { pool, allocations } = await find(call)
      if (!Array.isArray(sent)) return JSON.parse(pool)
      // Fetch one more than the client sent, to detect an incomplete list.
      const page = allocations.page({ afterId: 0, limit: sent.length + 1 })
      // `poolDetailJsonHead` leaves the list and the object open, so both are closed here.
      return JSON.parse(`${poolDetailJsonHead(pool)}${commaSeparatedJson(page, allocations)}]}`)
    },
  }
}
