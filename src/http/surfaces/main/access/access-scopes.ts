// Scopes, grants and their holders as /api/v1 names them: by names, where the ledger has ids.
import { type Static, Type } from '@sinclair/typebox'
import {
  DEFAULT_VRF_NAME,
  formatCidr,
  type Grant,
  levels,
  parseAddress,
  parseCidr,
  type Scope,
  type User,
} from '../../../../ledger/index.js'
import { isFailure, omitUndefined } from '../../../../lib/index.js'
import { requireZone, zoneSeenBy } from '../../../../service/index.js'
import { callerOf, requirePermission } from '../../../access/authorize.js'
import { ApiError, invalidValueError, quoted } from '../../../answer/api-error.js'
import { enumSchemaOf, noExtraFields, stringOrNull } from '../../../answer/schema-parts.js'
import { timestampField, type ViewFields, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { formatId, notFound } from '../../../request/ids.js'
import { poolNotFound } from '../../../request/pool-names.js'

/** Whoever controls access controls the other APIs too, so `auth.core: open` opens none of these routes. */
export const accessRoute = { tag: 'Teams and grants', signedIn: true } as const

export const nameSchema = Type.String({ minLength: 1, maxLength: 256 })
export const levelSchema = enumSchemaOf(levels)
export const levelOrNull = Type.Unsafe<Static<typeof levelSchema> | null>({
  ...levelSchema,
  enum: [...levels.names, null],
  nullable: true,
})

export const scopeFields = {
  vrf: Type.Optional(nameSchema),
  cidr: Type.Optional(Type.String({ maxLength: 64, examples: ['10.1.0.0/16'] })),
  pool: Type.Optional({ ...nameSchema, description: 'A number pool.' }),
  zone: Type.Optional({ ...nameSchema, description: 'A DNS zone.' }),
}
export const ScopeBody = Type.Object(scopeFields, {
  title: 'Scope',
  description: 'A VRF; a CIDR in a VRF, by default in `default`; a number pool; or a DNS zone.',
  ...noExtraFields,
})
type NamedScope = Static<typeof ScopeBody>

export const grantFields: ViewFields<Grant, Call> = {
  id: [Type.String({ examples: ['grant-1'] }), ({ id }) => formatId.other('grant', id)],
  user: [stringOrNull, ({ userId }, call) => userId && usernameOf(call, userId)],
  team: [stringOrNull, ({ teamId }, call) => teamId && teamNameOf(call, teamId)],
  scope: [ScopeBody, ({ scope }, call) => namedScope(call, scope)],
  level: [levelSchema, ({ level }) => level],
  own_only: [Type.Boolean(), ({ ownOnly }) => ownOnly],
  addresses_max: [Type.Integer({ nullable: true }), ({ addressesMax }) => addressesMax],
  prefix_length_min: [Type.Integer({ nullable: true }), ({ prefixLengthMin }) => prefixLengthMin],
  created_at: timestampField(({ createdMs }) => createdMs),
}
export const GrantView = view('Grant', grantFields)

/** @throws ApiError 400, 404; Refused */
export function requireScope({ access, view: { reads } }: Call, named: NamedScope): Scope {
  const { vrf = DEFAULT_VRF_NAME, cidr, pool, zone } = named
  if ([named.vrf ?? cidr, pool, zone].filter(name => name !== undefined).length !== 1)
    throw invalidValueError('scope', named, 'it must name a vrf, a cidr in one, a pool or a zone')
  if (zone !== undefined) return { kind: 'zone', id: requireZone(access, zone).id, cidr: null }
  if (pool !== undefined) {
    const found = reads.numberPool(pool)
    if (found === null) throw poolNotFound('number', pool)
    return { kind: 'number-pool', id: found.id, cidr: null }
  }
  const { id } = reads.vrfNamed(vrf) ?? notFound('VRF', vrf)
  if (cidr === undefined) return { kind: 'vrf', id, cidr: null }
  return { kind: 'cidr', id, cidr: exactCidr(cidr) }
}

/** null if the query names no place. @throws as `requireScope` */
export function scopeOfQuery(call: Call, { vrf, cidr, pool, zone }: NamedScope): Scope | null {
  const named = omitUndefined({ vrf, cidr, pool, zone })
  return Object.keys(named).length === 0 ? null : requireScope(call, named)
}

/** A VRF, pool or zone that is gone, or hidden from the caller, is named by its id. */
export function namedScope(
  { access, view: { reads } }: Call,
  { kind, id, cidr }: Scope,
): NamedScope {
  if (kind === 'zone')
    return {
      zone: zoneSeenBy(access, id)?.name ?? formatId.other('zone', id),
    }
  if (kind === 'number-pool')
    return { pool: reads.rows.numberPools.byKey(id)?.name ?? formatId.pool('number', id) }
  return { vrf: reads.vrf(id)?.name ?? formatId.vrf(id), ...(cidr === null ? {} : { cidr }) }
}

/** @throws ApiError 404 */
export function requireUser(call: Call, name: string, field?: string): User {
  const user = call.view.reads.identities().userNamed(name)
  if (user === null)
    throw new ApiError(404, 'user-not-found', `User ${quoted(name)} not found.`, {
      username: name,
      ...(field && { field }),
    })
  return user
}

/** The caller, or for an admin the user of that name. Call `awaitRead` first. @throws ApiError 404; Refused */
export async function selfOrAsAdmin(call: Call, name: string | undefined): Promise<User> {
  const { id, username } = callerOf(call).user
  // Asked before the look-up, so that nobody else learns which names exist.
  if (name !== undefined && call.view.reads.identities().userNamed(name)?.id !== id)
    await requirePermission(call, 'admin')
  return requireUser(call, name ?? username)
}

/** A replayed answer may name a user who is gone. */
export function usernameOf(call: Call, id: number): string {
  return call.view.reads.identities().user(id)?.username ?? formatId.other('user', id)
}

function teamNameOf(call: Call, id: number): string {
  return call.view.reads.identities().team(id)?.name ?? formatId.other('team', id)
}

/** Host bits are refused: 10.1.2.0/16 may be a slip for /24, and would give away 256 times as much. */
function exactCidr(text: string): string {
  const cidr = parseCidr(text)
  if (isFailure(cidr)) throw invalidValueError('cidr', text, cidr.reason)
  const canonical = formatCidr(cidr)
  if (parseAddress(text.slice(0, text.indexOf('/')))?.value === cidr.first) return canonical
  throw invalidValueError('cidr', text, `it has host bits set; its network is ${canonical}`)
}
