// Part of the slow reference model that the ledger is compared with. An update that changes nothing keeps the entity's
// time and revision.
import { isDeepStrictEqual } from 'node:util'
import type { Now } from './model-refused.js'

type Edited = { readonly revision: number; readonly updatedMs?: number }

/**
 * Gives `after` the command's time and revision, unless it equals `before`.
 * @param now the command being applied: its log index, time and caller
 * @param after the updated entity, still with the old time and revision
 */
export function edited<Thing extends Edited>(now: Now, before: Thing, after: Thing): Thing {
  if (isDeepStrictEqual(before, after)) return before
  const { timeMs: updatedMs, revision } = now
  return { ...after, ...(before.updatedMs === undefined ? {} : { updatedMs }), revision }
}
