// Golden log commands for users, logins, tokens, signing keys and permission checks (command version 4).
// A golden log is a recorded Raft log that must always replay to the same result; each file here is one chapter of it.
// `expire()` serves as an arbitrary command wherever only the caller's credentials matter.
import type { Command, Refusal } from '../../../src/ledger/index.js'
import { expire, HOUR_MS } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

/** Ids of the users that later chapters act as. */
export type ScriptUsers = {
  readonly admin: number
  readonly manager: number
  readonly reader: number
}

type CreateUser = Extract<Command, { type: 'user.create' }>
type CreateToken = Extract<Command, { type: 'api-token.create' }>
type UserSet = Extract<Command, { type: 'user.update' }>['set']

const MINUTE_MS = 60_000
const SIGNING_KEYS_MAX = 16
/** A password hash in the real format, with a fixed salt so that the log is reproducible. */
const HASH =
  '$argon2id$v=19$m=19456,t=2,p=1$c2FsdHNhbHRzYWx0c2FsdA$Zml4ZWQgaGFzaCBvZiBhIHBhc3N3b3Jk'

function user(username: string, set: Partial<CreateUser> = {}): Command {
  const email = 'someone@example.net'
  const facts = { email, role: 'user', theme: 'light', passwordHash: HASH } as const
  return { type: 'user.create', username, ...facts, ...set }
}

function updateUser(id: number, set: UserSet, ifRevision: number | null = null): Command {
  return { type: 'user.update', id, ifRevision, set }
}

function deleteUser(id: number, ifRevision: number | null = null): Command {
  return { type: 'user.delete', id, ifRevision }
}

/** @param renewedHash the same password, rehashed with current parameters */
function login(userId: number, renewedHash: string | null = null): Command {
  return { type: 'login.record', userId, failuresKey: `key of ${userId}`, renewedHash }
}

function failedLogin(userId: number | null): Command {
  const limits = { windowMs: MINUTE_MS, lockAfter: 3, lockMs: 15 * MINUTE_MS }
  return { type: 'login.fail', userId, failuresKey: `key of ${userId}`, ...limits }
}

function createToken(userId: number, set: Partial<CreateToken> = {}): Command {
  const facts = { description: null, hint: 'ipam_abcd', addresses: [], ttlMs: null }
  return { type: 'api-token.create', userId, hash: `hash of ${userId}`, ...facts, ...set }
}

/** @param onlyFirst add the key only if there is none yet */
function rotateKey(id: string, secret = `secret of ${id}`, onlyFirst = false): Command {
  return { type: 'signing-key.rotate', id, secret, keepMs: HOUR_MS, onlyFirst }
}

/** Deletes expired revocations, API tokens, signing keys and login failures, up to `rowsMax` of each. */
function tidy(rowsMax: number, failuresBeforeMs = 0): Command {
  return { type: 'identity.tidy', failuresBeforeMs, rowsMax }
}

export function identities(script: GoldenScript): ScriptUsers {
  const userIds = users(script)
  logins(script, userIds)
  lockouts(script, userIds)
  apiTokens(script, userIds)
  accessTokens(script, userIds)
  signingKeys(script)
  return userIds
}

function users(script: GoldenScript): ScriptUsers {
  const bootstrap = { email: 'root@example.net', passwordHash: HASH }
  script.expectRefusal('user-not-found', updateUser(1, { theme: 'dark' }))
  const admin = script.runAndGetId({ type: 'user.bootstrap', username: 'root', ...bootstrap })
  script.run({ type: 'user.bootstrap', username: 'other', ...bootstrap })
  const asAdmin = script.signedIn(admin, 'admin')
  const manager = script.runAndGetId(user('mona', { role: 'manager' }), asAdmin)
  const reader = script.runAndGetId(user('Ülkü.K', { theme: 'dark' }), asAdmin)
  script.expectRefusal('user-exists', user('MONA'), asAdmin)
  for (const name of ['', '-mona', 'System', 'mona lisa', 'm'.repeat(65)])
    script.expectRefusal('invalid', user(name), asAdmin)
  for (const email of ['', 'nobody', 'a b@example.net', '@example.net'])
    script.expectRefusal('invalid', user('nina', { email }), asAdmin)
  script.expectRefusal('invalid', updateUser(manager, { email: 'nobody' }), asAdmin)
  script.expectRefusal('revision-mismatch', updateUser(manager, { theme: 'dark' }, 1), asAdmin)
  script.run(updateUser(manager, { email: 'mona@example.org', theme: 'dark' }), asAdmin)
  for (const set of [{ isActive: false }, { role: 'manager' }] as const)
    script.expectRefusal('last-admin', updateUser(admin, set), asAdmin)
  script.expectRefusal('last-admin', deleteUser(admin), asAdmin)
  return { admin, manager, reader }
}

/** The effects of a successful login, and that a reused username is a different user. */
function logins(script: GoldenScript, { admin, manager }: ScriptUsers): void {
  const asAdmin = script.signedIn(admin, 'admin')
  script.run(login(manager))
  script.run(login(manager, `${HASH} renewed`))
  script.expectRefusal('user-not-found', login(99))
  const leoId = script.runAndGetId(user('leo', { role: 'admin' }), asAdmin)
  const asLeo = script.signedIn(leoId, 'admin')
  const leosToken = script.runAndGetId(createToken(leoId), asLeo)
  script.run(updateUser(leoId, { isActive: false }), asAdmin)
  script.expectRefusal('not-signed-in', login(leoId))
  script.expectRefusal('not-signed-in', user('nina'), asLeo)
  script.run(updateUser(leoId, { isActive: true }), asAdmin)
  script.expectRefusal('not-signed-in', user('nina'), asLeo)
  script.expectRefusal('revision-mismatch', deleteUser(leoId, 3), asAdmin)
  script.run(deleteUser(leoId), asAdmin)
  script.expectRefusal('api-token-not-found', { type: 'api-token.revoke', id: leosToken }, asAdmin)
  script.expectRefusal('user-not-found', deleteUser(leoId), asAdmin)
  const secondLeoId = script.runAndGetId(user('leo'), asAdmin)
  script.run(deleteUser(secondLeoId), asAdmin)
}

function lockouts(script: GoldenScript, { admin, reader }: ScriptUsers): void {
  for (let times = 0; times < 4; times++) script.run(failedLogin(reader))
  script.run(failedLogin(null))
  script.wait(2 * MINUTE_MS)
  // The window for counting failures has passed, but the account is still locked.
  script.run(failedLogin(reader))
  script.wait(14 * MINUTE_MS)
  script.run(failedLogin(reader))
  script.run(failedLogin(reader))
  script.run(login(reader))
  for (let times = 0; times < 3; times++) script.run(failedLogin(reader))
  script.run(updateUser(reader, { isActive: true }), script.signedIn(admin, 'admin'))
}

function apiTokens(script: GoldenScript, { admin, manager, reader }: ScriptUsers): void {
  script.expectRefusal('user-not-found', createToken(99))
  for (const ttlMs of [0, -1, 1.5, 400_000_000_000_000])
    script.expectRefusal('invalid', createToken(manager, { ttlMs }))
  script.expectRefusal(
    'invalid',
    createToken(manager, { addresses: ['10.0.0.0/8', '10.0.0.300/8'] }),
  )
  script.expectRefusal('invalid', createToken(manager, { addresses: Array(33).fill('10.0.0.0/8') }))
  const facts = { description: 'Büro “3”', addresses: ['10.0.0.0/8', '2001:db8::/32'] }
  const permanentToken = script.runAndGetId(createToken(manager, { ...facts, hash: 'h1' }))
  const shortLivedToken = script.runAndGetId(createToken(manager, { ttlMs: MINUTE_MS, hash: 'h2' }))
  const withApiToken = (
    apiTokenId: number,
    userId = manager,
    permission: 'allocate' | 'admin' = 'allocate',
  ) => ({ principal: { kind: 'api', apiTokenId, userId, permission } }) as const
  script.run(expire(), withApiToken(permanentToken))
  script.run(expire(), withApiToken(shortLivedToken))
  script.expectRefusal('not-permitted', expire(), withApiToken(permanentToken, manager, 'admin'))
  script.expectRefusal('not-signed-in', expire(), withApiToken(permanentToken, reader))
  script.expectRefusal('not-signed-in', expire(), withApiToken(99))
  script.wait(MINUTE_MS)
  script.expectRefusal('not-signed-in', expire(), withApiToken(shortLivedToken))
  const asAdmin = script.signedIn(admin, 'admin')
  script.run({ type: 'api-token.revoke', id: permanentToken }, asAdmin)
  script.expectRefusal(
    'api-token-not-found',
    { type: 'api-token.revoke', id: permanentToken },
    asAdmin,
  )
  script.expectRefusal('not-signed-in', expire(), withApiToken(permanentToken))
}

function accessTokens(script: GoldenScript, { admin, manager, reader }: ScriptUsers): void {
  const first = script.signedIn(manager, 'allocate', 'first')
  const second = script.signedIn(manager, 'update', 'second')
  const logout: Command = {
    type: 'access-token.revoke',
    tokenId: 'first',
    expiresMs: script.timeMs + 10 * MINUTE_MS,
  }
  script.run(logout, first)
  script.expectRefusal('not-signed-in', expire(), first)
  script.run(logout)
  script.run({ ...logout, tokenId: 'over', expiresMs: script.timeMs })
  script.run({ ...logout, tokenId: 'third', expiresMs: script.timeMs + MINUTE_MS })
  script.run(expire(), second)
  script.expectRefusal('not-permitted', expire(), script.signedIn(reader, 'allocate'))
  const keyed = { idempotency: { scopeHash: 'password', requestHash: 'r1' } }
  const password = updateUser(manager, { passwordHash: `${HASH} new` })
  const asAdmin = script.signedIn(admin, 'admin')
  script.run(password, { ...asAdmin, ...keyed })
  script.expectRefusal('not-signed-in', expire(), second)
  script.run(password, { ...asAdmin, ...keyed })
  script.expectRefusal('idempotency-key-reused', password, {
    ...asAdmin,
    idempotency: { scopeHash: 'password', requestHash: 'r2' },
  })
  // A stored idempotent response is not replayed to a caller who is no longer signed in.
  script.expectRefusal('not-signed-in', password, { ...second, ...keyed })
}

function signingKeys(script: GoldenScript): void {
  script.run(rotateKey('k1', 'secret', true))
  script.run(rotateKey('k0', 'secret', true))
  script.run(rotateKey('k1'))
  script.run(rotateKey('k2', `sealed.1.${'n'.repeat(16)}.${'c'.repeat(64)}`))
  for (let key = 3; key <= SIGNING_KEYS_MAX; key++) script.run(rotateKey(`k${key}`))
  const refused: Refusal['code'] = 'invalid'
  script.expectRefusal(refused, rotateKey('k17'))
  for (const rowsMax of [0, 251, 0.5]) script.expectRefusal(refused, tidy(rowsMax))
  script.run(tidy(100))
  script.wait(2 * HOUR_MS)
  script.run(tidy(1, script.timeMs))
  script.run(tidy(250, script.timeMs))
  script.run(tidy(250, script.timeMs))
  script.run(rotateKey('k17'))
}
