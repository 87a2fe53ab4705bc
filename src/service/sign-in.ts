// Tokens and password sign-in. Concurrent password checks are limited, an unknown name takes as long to check as a
// known one, and failures are counted cluster-wide.
import { createHash } from 'node:crypto'
import {
  type AuthenticationFailure,
  authenticate,
  type IssuedToken,
  issueAccessToken,
  newestKey,
} from '../auth/index.js'
import { GatewayError } from '../gateway/index.js'
import type { SigningKey, User } from '../ledger/index.js'
import { isFailure, orAborted } from '../lib/index.js'
import type { Access, Caller } from './access.js'
import { rateLimitAddress } from './rate-limit-address.js'
import { expectResult, Refused, resultOf, ServiceRefused } from './refusals.js'
import type { Service } from './service.js'
import { callerOfWorkload } from './workloads.js'

export type TokenFault = AuthenticationFailure['code']

export type SignInRefusal =
  | { readonly code: 'token-refused'; readonly fault: TokenFault }
  | { readonly code: 'invalid-credentials' }
  | { readonly code: 'too-many-attempts'; readonly waitMs: number }
  /** The cluster has no user or signing key yet, or this node cannot decrypt the key. */
  | { readonly code: 'no-users-yet' }

/**
 * The holder of the token. Before refusing one on possibly stale state, this node catches up with the leader.
 * @throws ServiceRefused token-refused; GatewayError
 */
export async function callerOfToken(access: Access, text: string): Promise<Caller> {
  const { service, client } = access
  const bearer = { text, clientAddress: client.address }
  const context = { state: service.identities, verified: service.internal.identity.verified }
  let result = await authenticate(bearer, context, service.nowMs())
  if (!isFailure(result)) return result
  const workload = await callerOfWorkload(access, text)
  if (workload !== null) return workload
  if (mayBeStale(result)) {
    await access.read()
    result = await authenticate(bearer, context, service.nowMs())
  }
  if (!isFailure(result)) return result
  service.internal.log.debug({ client: client.address, failure: result }, 'token refused')
  throw new ServiceRefused({ code: 'token-refused', fault: result.code })
}

/** Whether newer state could change the result. */
function mayBeStale(failure: AuthenticationFailure): boolean {
  switch (failure.code) {
    case 'token-revoked':
    case 'user-inactive':
      return true
    case 'token-invalid':
      return failure.reason === 'unknown-key' || failure.reason === 'unknown-token'
    default:
      return false
  }
}

/** @throws ServiceRefused; TooBusyError */
export async function signIn(
  access: Access,
  { username, password }: { readonly username: string; readonly password: string },
): Promise<{ readonly user: User; readonly token: IssuedToken }> {
  // A linearizable read, so that a recent password change or lockout is seen.
  await access.read()
  await awaitBootstrap(access)
  requireSigningKey(access)
  const account = access.view.reads.identities().userNamed(username)
  const isPasswordValid = await checkPassword(access, { username, user: account, password })
  if (!isPasswordValid || account === null)
    throw new ServiceRefused({ code: 'invalid-credentials' })
  const user = await recordLogin(access, account, password)
  return { user, token: await issueToken(access, user) }
}

/** @throws ServiceRefused when the cluster has no signing key yet, or this node cannot decrypt it */
export function issueToken(access: Access, user: User): Promise<IssuedToken> {
  const { service } = access
  const { clusterUuid } = service.identities
  const { accessTtlSeconds: ttlSeconds } = service.options
  const request = {
    user,
    key: requireSigningKey(access),
    clusterUuid,
    nowMs: service.nowMs(),
    ttlSeconds,
  }
  return issueAccessToken(request, service.internal.identity.random)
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
 * @throws ServiceRefused too-many-attempts; TooBusyError
 */
export async function checkPassword(access: Access, attempt: Attempt): Promise<boolean> {
  const { user, password } = attempt
  requireBelowLimits(access, attempt)
  const matches = await access.service.internal.identity.hasher.verify(
    user?.passwordHash ?? null,
    password,
  )
  requireBelowLimits(access, attempt)
  if (matches && user?.isActive === true) return true
  if ((await countFailure(access, attempt)) > access.service.options.login.failuresMax)
    throw new ServiceRefused({
      code: 'too-many-attempts',
      waitMs: access.service.options.login.windowMs,
    })
  return false
}

/** The response reveals neither whether the user exists nor which limit was hit. @throws ServiceRefused too-many-attempts */
function requireBelowLimits(access: Access, { username, user }: Attempt): void {
  const { service } = access
  const { failuresMax, windowMs, lockAfter, lockMs } = service.options.login
  const identities = access.view.reads.identities()
  const nowMs = service.nowMs()
  const isOverLimit = (key: string, countMax: number, withinMs: number) => {
    const failures = identities.loginFailures(key)
    return failures !== null && failures.count >= countMax && failures.sinceMs > nowMs - withinMs
  }
  const isLocked =
    user === null
      ? isOverLimit(nameKey(access, username), lockAfter, lockMs)
      : (identities.user(user.id)?.lockedUntilMs ?? 0) > nowMs
  if (isLocked || isOverLimit(nameAndAddressKey(access, { username, user }), failuresMax, windowMs))
    throw new ServiceRefused({
      code: 'too-many-attempts',
      waitMs: access.service.options.login.windowMs,
    })
}

/** Unknown names are locked too, so a lockout does not reveal that a user exists. @returns failures in the window */
async function countFailure(access: Access, { username, user }: Attempt): Promise<number> {
  const { windowMs, lockAfter, lockMs } = access.service.options.login
  const command = { type: 'login.fail', lockAfter, lockMs } as const
  const failuresKey = nameAndAddressKey(access, { username, user })
  const [outcome] = await Promise.all([
    access.submitUnchecked({ ...command, userId: user?.id ?? null, failuresKey, windowMs }),
    user === null &&
      access.submitUnchecked({
        ...command,
        userId: null,
        failuresKey: nameKey(access, username),
        windowMs: lockMs,
      }),
  ])
  return expectResult(resultOf(outcome), 'login').failures
}

/**
 * Also rehashes the password if its hash uses outdated parameters.
 * @returns the updated user
 * @throws ServiceRefused if the password or user changed in the meantime
 */
async function recordLogin(access: Access, user: User, password: string): Promise<User> {
  const { id: userId, username, passwordHash, epoch } = user
  const { hasher } = access.service.internal.identity
  const renewedHash = hasher.needsRehash(passwordHash) ? await hasher.hash(password) : null
  const failuresKey = nameAndAddressKey(access, { username, user })
  const command = { type: 'login.record', userId, failuresKey, renewedHash } as const
  try {
    const { user: updated } = expectResult(
      resultOf(await access.submitUnchecked(command, username)),
      'user',
    )
    // The epoch increases when the password changes or the user is deactivated.
    if (updated.epoch === epoch) return updated
  } catch (error) {
    if (!(error instanceof Refused)) throw error
  }
  throw new ServiceRefused({ code: 'invalid-credentials' })
}

/** Waits for the first signing key and user, which the leader creates at cluster bootstrap. */
async function awaitBootstrap(access: Access): Promise<void> {
  const { service } = access
  if (usableKey(service) !== null) return
  let unsubscribe = () => {}
  const keyReady = new Promise<void>(resolve => {
    unsubscribe = service.onApplied(() => {
      if (usableKey(service) !== null) resolve()
    })
  })
  try {
    await access.withSignal(signal => orAborted(keyReady, signal))
  } catch (error) {
    // On timeout, `requireSigningKey` reports what is missing.
    if (!(error instanceof GatewayError)) throw error
  } finally {
    unsubscribe()
  }
}

/** The current signing key; null until the cluster has both a user and a key. */
function usableKey(service: Service): SigningKey | null {
  if (service.nodeView.reads.identities().userCount === 0) return null
  return newestKey(service.identities.signingKeys(), service.nowMs())
}

/** @throws ServiceRefused no-users-yet */
function requireSigningKey({ service }: Access): SigningKey {
  const key = usableKey(service)
  if (key !== null) return key
  throw new ServiceRefused({ code: 'no-users-yet' })
}

/** The key that counts failures for this name from this address. */
function nameAndAddressKey(access: Access, { username, user }: Omit<Attempt, 'password'>): string {
  const text = `${lowerCase(username)}\n${rateLimitAddress(access.client.address)}`
  // A user's name is no secret, and nodes of older releases must count under the same key.
  if (user !== null) return createHash('sha256').update(text).digest('base64url')
  return access.service.internal.identity.sealer.digest(text)
}

/**
 * The key that counts failures for an unknown name, from any address. Such a name may be a password typed into the wrong
 * field, which could be guessed from a plain hash in a backup.
 */
function nameKey({ service }: Access, username: string): string {
  return service.internal.identity.sealer.digest(lowerCase(username))
}

/** Lowercases only ASCII letters, matching how user names are compared in the replicated state. */
function lowerCase(username: string): string {
  return username.replace(/[A-Z]/g, letter => letter.toLowerCase())
}
