// The user behind a request: identified on arrival, and checked again against the current state when it is served.
import type { Authenticated, IdentityView, KeyRing } from '../../auth/index.js'
import {
  type Origin,
  type Permission,
  type Principal,
  type Refusal,
  refusePrincipal,
  rolePermissions,
} from '../../ledger/index.js'
import type { StoreView } from '../../store/index.js'
import { Refused } from '../answer/fail.js'
import type { Call } from '../call.js'
import { clientAddressOf } from './client-address.js'

/** The holder of a valid token. */
export type Caller = Authenticated

const USER_AGENT_CHARS_MAX = 256
/** The actor recorded in history for unauthenticated requests. */
const ANONYMOUS = 'system'

/** Who made the request and from where, for the history. @param actor overrides the caller's name */
export function originOf(call: Call, actor = call.caller?.user.username ?? ANONYMOUS): Origin {
  return {
    actor,
    clientAddress: clientAddressOf(call),
    userAgent: call.request.headers['user-agent']?.slice(0, USER_AGENT_CHARS_MAX) ?? null,
  }
}

/** Sent with a command, so that the state machine can check that the user has the permission it needs. */
export function principalOf({ caller, permission }: Call): Principal | null {
  return caller === null ? null : { ...caller.principal, permission }
}

/**
 * The namespace of the caller's idempotency keys. Uses the id, as names may be reused; `#` avoids clashes with names.
 */
export function idempotencyScope({ caller }: Call): string {
  return caller === null ? ANONYMOUS : `#${caller.user.id}`
}

/** Checks that this node's current state still allows the request. @throws Refused not-signed-in, not-permitted */
export function requireStillAuthorized(call: Call): void {
  const refusal = refusalOf(call)
  if (refusal !== null) throw new Refused(refusal)
}

/** Whether a stream may continue: its user and token are still valid. */
export function isStillAuthorized(call: Call): boolean {
  const expiresMs = call.caller?.expiresMs ?? null
  if (expiresMs !== null && expiresMs <= call.app.nowMs()) return false
  return refusalOf(call) === null
}

function refusalOf(call: Call): Refusal | null {
  const principal = principalOf(call)
  if (principal === null) return null
  const { store } = call.app
  return refusePrincipal(store.reads.identities(), principal, call.app.nowMs())
}

/** The stronger of two permissions: the one that fewer roles have. */
export function stronger(left: Permission, right: Permission): Permission {
  return roleCountWith(right) < roleCountWith(left) ? right : left
}

function roleCountWith(permission: Permission): number {
  return Object.values(rolePermissions).filter(permissions => permissions.has(permission)).length
}

/** A view for `authenticate` that always reads the current state. @param keys decrypts ("opens") the signing keys */
export function identityView(store: StoreView, keys: KeyRing): IdentityView {
  const identities = () => store.reads.identities()
  return {
    get clusterUuid() {
      return store.reads.cluster()?.clusterUuid ?? ''
    },
    user: id => identities().user(id),
    apiTokenByHash: hash => identities().apiTokenByHash(hash),
    signingKeys: () => keys.decryptKeys(identities().signingKeys()),
    isRevoked: tokenId => identities().isRevoked(tokenId),
  }
}
