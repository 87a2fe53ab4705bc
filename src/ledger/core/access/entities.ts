// Teams, and the grants that give a user or a team a part of the plan.
import {
  count,
  flag,
  historyAs,
  ids,
  maybe,
  number,
  oneOf,
  text,
  texts,
  time,
} from '../../declarations/field.js'
import type { NameOf } from '../../declarations/name-codes.js'
import { levels, scopeKinds } from '../../declarations/names.js'
import { listOf, part, type RecordOf, record } from '../../declarations/record.js'

/** Each includes those before it. */
export type Level = NameOf<typeof levels>

export function isAtLeast(level: Level | null, needed: Level): boolean {
  return level !== null && levels.codeOf(level) >= levels.codeOf(needed)
}

/** A VRF, a CIDR in a VRF, a number pool or a DNS zone. */
export const Scope = record({
  kind: historyAs('scope_kind', oneOf(scopeKinds)),
  /** Of the VRF, the pool or the zone. */
  id: historyAs('scope_id', count),
  /** Canonical; null unless `kind` is `cidr`. */
  cidr: historyAs('scope_cidr', maybe(text)),
})
export type Scope = RecordOf<typeof Scope>

/** Equal for equal scopes. */
export function scopeKey({ kind, id, cidr }: Scope): string {
  return cidr === null ? `${kind} ${id}` : `vrf ${id} ${cidr}`
}

export const Team = record({
  id: count,
  /** Unique. */
  name: text,
  description: maybe(text),
  /** Ascending. */
  userIds: ids,
  /** Groups at the identity provider, whose users are in the team too. */
  groups: texts,
  createdMs: time,
  updatedMs: time,
  revision: count,
})
export type Team = RecordOf<typeof Team>

export const grantTerms = {
  /** Exactly one of `userId` and `teamId` is set. */
  userId: maybe(count),
  teamId: maybe(count),
  scope: part(Scope),
  level: oneOf(levels),
  /** Allows changes only to what the same user created. */
  ownOnly: flag,
  /** The most addresses that one user may have in the scope. */
  addressesMax: maybe(number),
  /** The largest block, run or network of one request. */
  prefixLengthMin: maybe(number),
}

export const Grant = record({ id: count, ...grantTerms, createdMs: time, revision: count })
export type Grant = RecordOf<typeof Grant>

/** What a token keeps of its user's rights. */
export const Narrowing = record({
  /** Empty: only the level is narrowed. A scope stays when its VRF, pool or zone is deleted, and then covers nothing. */
  scopes: historyAs('scopes', listOf(Scope), scopes => scopes.map(scopeKey)),
  level: oneOf(levels),
})
export type Narrowing = RecordOf<typeof Narrowing>
