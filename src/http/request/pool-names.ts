// Pool names in URL paths are percent-encoded and may contain any character.

import type { PoolKind } from '../../ledger/index.js'
import { Refused } from '../../service/index.js'
import { NAME_CHARS_MAX } from '../answer/schema-parts.js'
import type { Call } from '../call.js'

/** @throws Refused when no pool can have that name */
export function poolNameOf(call: Call, kind: PoolKind): string {
  const name = call.param('name')
  if (name.length <= NAME_CHARS_MAX || [...name].length <= NAME_CHARS_MAX) return name
  throw poolNotFound(kind, `${name.slice(0, NAME_CHARS_MAX)}…`)
}

export function poolNotFound(kind: PoolKind, pool: string): Refused {
  return new Refused({ code: 'pool-not-found', kind, pool })
}

/** The pool's URL path, for the `Location` header. */
export function poolPath(collection: string, name: string): string {
  return `${collection}/${encodeURIComponent(name)}`
}
