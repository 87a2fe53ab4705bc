// Password sign-in. Concurrent password checks are limited, an unknown name takes as long to check as a known one, and
// failures are counted cluster-wide.
import { createHash } from 'node:crypto'
import { type IssuedToken, issueAccessToken, newestKey } from '../../auth/index.js'
import { GatewayError } from '../../gateway/index.js'
import type { SigningKey, User } from '../../ledger/index.js'
import { orAborted } from '../../lib/index.js'
import { ApiError } from '../answer/api-error.js'
import { Refused } from '../answer/fail.js'
import type { App } from '../app.js'
import type { Call } from '../call.js'
import { withSignal } from '../call-signal.js'
import { expectResult, submitInternal } from '../commands/submit.js'
import { clientAddressOf } from './client-address.js'
import { rateLimitAddress } from './rate-limit-address.js'

/** @throws ApiError 401, 429, 503; TooBusyError */
export async function signIn(
  call: Call,
  { username, password }: { readonly username: string; readonly password: string },
): Promise<{ readonly user: User; readonly token: IssuedToken }> {
  // A linearizable read, so that a recent password change or lockout is seen.
  await call.awaitLinearizableRead()
  await awaitBootstrap(call)
  requireSigningKey(call)
  const account = call.app.store.reads.identities().userNamed(username)
  const isPasswordValid = await checkPassword(call, { username, user: account, password })
  if (!isPasswordValid || account === null) throw invalidCredentials()
  const user = await recordLogin(call, account, password)
  return { user, token: await issueToken(call, user) }
}

/** @throws ApiError 503 when the cluster has no signing key yet, or this node cannot decrypt it */
export function issueToken(call: Call, user: User): Promise<IssuedToken> {
  const { app } = call
  const { clusterUuid } = app.authContext.state
  const { accessTtlSeconds: ttlSeconds } = app.options
  const request = {
    user,
    key: requireSigningKey(call),
    clusterUuid,
    nowMs: app.nowMs(),
    ttlSeconds,
  }
  return issueAccessToken(request, app.identity.random)
}

type Attempt = {
  readonly username: string
  /** null when nobody has that name. */
  readonly user: User | null
  readonly password: string
}

/**
 * Checks the limits both before and after hashing, so that parallel guessing gains nothing. Failures are counted.
 * @returns whether an active user has this password
 * @throws ApiError 429; TooBusyError
 */
export async function checkPassword(call: Call, attempt: Attempt): Promise<boolean> {
  const { user, password } = attempt
  requireBelowLimits(call, attempt)
  const matches = await call.app.identity.hasher.verify(user?.passwordHash ?? null, password)
  requireBelowLimits(call, attempt)
  if (matches && user?.isActive === true) return true
  if ((await countFailure(call, attempt)) > call.app.options.login.failuresMax)
    throw tooManyAttempts(call)
  return false
}

/** The response reveals neither whether the user exists nor which limit was hit. @throws ApiError 429 */
function requireBelowLimits(call: Call, { username, user }: Attempt): void {
  const { app } = call
  const { failuresMax, windowMs, lockAfter, lockMs } = app.options.login
  const identities = app.store.reads.identities()
  const nowMs = app.nowMs()
  const isOverLimit = (key: string, countMax: number, withinMs: number) => {
    const failures = identities.loginFailures(key)
    return failures !== null && failures.count >= countMax && failures.sinceMs > nowMs - withinMs
  }
  const isLocked =
    user === null
      ? isOverLimit(nameKey(call, username), lockAfter, lockMs)
      : (identities.user(user.id)?.lockedUntilMs ?? 0) > nowMs
  if (isLocked || isOverLimit(nameAndAddressKey(call, { username, user }), failuresMax, windowMs))
    throw tooManyAttempts(call)
}

/** Unknown names are locked too, so a lockout does not reveal that a user exists. @returns failures in the window */
async function countFailure(call: Call, { username, user }: Attempt): Promise<number> {
  const { windowMs, lockAfter, lockMs } = call.app.options.login
  const command = { type: 'login.fail', lockAfter, lockMs } as const
  const failuresKey = nameAndAddressKey(call, { username, user })
  const [outcome] = await Promise.all([
    submitInternal(call, { ...command, userId: user?.id ?? null, failuresKey, windowMs }),
    user === null &&
      submitInternal(call, {
        ...command,
        userId: null,
        failuresKey: nameKey(call, username),
        windowMs: lockMs,
      }),
  ])
  return expectResult(outcome.result, 'login').failures
}

/**
 * Also rehashes the password if its hash uses outdated parameters.
 * @returns the updated user
 * @throws ApiError 401 if the password or user changed in the meantime
 */
async function recordLogin(call: Call, user: User, password: string): Promise<User> {
  const { id: userId, username, passwordHash, epoch } = user
  const { hasher } = call.app.identity
  const renewedHash = hasher.needsRehash(passwordHash) ? await hasher.hash(password) : null
  const failuresKey = nameAndAddressKey(call, { username, user })
  const command = { type: 'login.record', userId, failuresKey, renewedHash } as const
  try {
    const { user: updated } = expectResult(
      (await submitInternal(call, command, username)).result,
      'user',
    )
    // The epoch increases when the password changes or the user is deactivated.
    if (updated.epoch === epoch) return updated
  } catch (error) {
    if (!(error instanceof Refused)) throw error
  }
  throw invalidCredentials()
}

/** Waits for the first signing key and user, which the leader creates at cluster bootstrap. */
async function awaitBootstrap(call: Call): Promise<void> {
  const { app } = call
  if (usableKey(app) !== null) return
  let unsubscribe = () => {}
  const keyReady = new Promise<void>(resolve => {
    unsubscribe = app.store.onApplied(() => {
      if (usableKey(app) !== null) resolve()
    })
  })
  try {
    await withSignal(call, signal => orAborted(keyReady, signal))
  } catch (error) {
    // On timeout, `requireSigningKey` reports what is missing.
    if (!(error instanceof GatewayError)) throw error
  } finally {
    unsubscribe()
  }
}

/** The current signing key; null until the cluster has both a user and a key. */
function usableKey(app: App): SigningKey | null {
  if (app.store.reads.identities().userCount === 0) return null
  return newestKey(app.authContext.state.signingKeys(), app.nowMs())
}

/** @throws ApiError 503 */
function requireSigningKey({ app }: Call): SigningKey {
  const key = usableKey(app)
  if (key !== null) return key
  throw new ApiError(
    503,
    'no-users-yet',
    'Nobody can sign in yet, as the cluster has no user or no key for it; try again in a moment.',
    // Tells the client that the request had no effect.
    { outcome: 'known' },
    ['Retry-After', '1'],
  )
}

function invalidCredentials(): ApiError {
  return new ApiError(401, 'invalid-credentials', 'The user name or the password is wrong.')
}

function tooManyAttempts({ app }: Call): ApiError {
  return new ApiError(
    429,
    'rate-limited',
    'Too many failed attempts; wait before you try again.',
    {},
    ['Retry-After', String(Math.ceil(app.options.login.windowMs / 1000))],
  )
}

/** The key that counts failures for this name from this address. */
function nameAndAddressKey(call: Call, { username, user }: Omit<Attempt, 'password'>): string {
  const text = `${lowerCase(username)}\n${rateLimitAddress(clientAddressOf(call))}`
  // A user's name is no secret, and nodes of older releases must count under the same key.
  if (user !== null) return createHash('sha256').update(text).digest('base64url')
  return call.app.identity.sealer.digest(text)
}

/**
 * The key that counts failures for an unknown name, from any address. Such a name may be a password typed into the wrong
 * field, which could be guessed from a plain hash in a backup.
 */
function nameKey({ app }: Call, username: string): string {
  return app.identity.sealer.digest(lowerCase(username))
}

/** Lowercases only ASCII letters, matching how user names are compared in the replicated state. */
function lowerCase(username: string): string {
  return username.replace(/[A-Z]/g, letter => letter.toLowerCase())
}
