// Tokens and password sign-in. Concurrent password checks are limited, an unknown name takes as long to check as a
// known one, and failures are counted cluster-wide.
import { createHash } from 'node:crypto'
import {
  type AuthenticationFailure,
  authenticate,
  type IssuedToken,
  issueAccessToken,
  type LdapDirectory,
  newestKey,
} from '../../auth/index.js'
import { GatewayError } from '../../gateway/index.js'
import { NO_PASSWORD, type SigningKey, type User } from '../../ledger/index.js'
import { isFailure, orAborted } from '../../lib/index.js'
import type { Access, Caller } from '../access.js'
import type { ProviderRules } from '../ports.js'
import { expectResult, Refused, resultOf, ServiceRefused } from '../refusals.js'
import type { Service } from '../service.js'
import { admit, fromProvider, type ProviderRefusal } from './provider-sign-in.js'
import { rateLimitAddress } from './rate-limit-address.js'
import { hasProvider, isSessionOver, lowerCase, mayUseStoredPassword } from './stored-password.js'
import { callerOfWorkload } from './workloads.js'

const MINUTE_MS = 60_000

export type TokenFault = AuthenticationFailure['code']

export type SignInRefusal =
  | ProviderRefusal
  | { readonly code: 'token-refused'; readonly fault: TokenFault }
  | { readonly code: 'invalid-credentials' }
  | { readonly code: 'too-many-attempts'; readonly waitMs: number }
  /** The cluster has no user or signing key yet, or this node cannot decrypt the key. */
  | { readonly code: 'no-users-yet' }

/**
 * Verifies a bearer token and returns its user. If a token fails only because this node's state may be stale, as when
 * it was just created on another node, this node catches up with the leader and checks it again.
 * @throws ServiceRefused token-refused; GatewayError
 */
export async function callerOfToken(access: Access, text: string): Promise<Caller> {
  const { service, client } = access
  const bearer = { text, clientAddress: client.address }
  let result = await identify(service, bearer)
  if (!isFailure(result)) return result
  const workload = await callerOfWorkload(access, text)
  if (workload !== null) return workload
  if (mayBeStale(result) || mayBeRenewed(service, result)) {
    await access.read()
    result = await identify(service, bearer)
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

/**
 * The tokens of a user from an identity provider expire some time after that user's last sign-in there. A new sign-in,
 * possibly through another node, makes them valid again.
 */
function mayBeRenewed(service: Service, { code }: AuthenticationFailure): boolean {
  return code === 'token-expired' && hasProvider(service.internal.identity)
}

async function identify(
  service: Service,
  bearer: Parameters<typeof authenticate>[0],
): Promise<Caller | AuthenticationFailure> {
  const context = { state: service.identities, verified: service.internal.identity.verified }
  const result = await authenticate(bearer, context, service.nowMs())
  if (isFailure(result) || result.principal.kind !== 'access') return result
  return isSessionOver(service, result.user) ? { ok: false, code: 'token-expired' } : result
}

/** @throws ServiceRefused; TooBusyError */
export async function signIn(
  access: Access,
  { username, password }: { readonly username: string; readonly password: string },
): Promise<{ readonly user: User; readonly token: IssuedToken }> {
  await prepareSignIn(access)
  const account = access.view.reads.identities().userNamed(username)
  const attempt = { username, user: account, password }
  const { providers } = access.service.internal.identity
  // A user with a locally stored password is never tried against LDAP, so the directory never sees local passwords.
  const signingIn =
    providers?.ldap != null && !usesStoredPassword(access, account)
      ? signInAtDirectory(access, providers.ldap, providers.rules, attempt)
      : signInWithStoredPassword(access, attempt)
  try {
    const user = await signingIn
    if (user === null) throw new ServiceRefused({ code: 'invalid-credentials' })
    return { user, token: await issueToken(access, user) }
  } catch (error) {
    if (error instanceof ServiceRefused) logRefusal(access, account, error)
    throw error
  }
}

/**
 * History has no entry for an unknown name or for an attempt beyond the limits, so the process log gets every refusal.
 * An unknown name is left out, because it may be a password in the wrong field.
 */
function logRefusal(access: Access, account: User | null, { refusal }: ServiceRefused): void {
  // The refusals of a provider are logged where they arise.
  if (refusal.code !== 'invalid-credentials' && refusal.code !== 'too-many-attempts') return
  const username = account?.username ?? null
  const line = { client: access.client.address, reason: refusal.code, username }
  access.service.internal.log.warn(line, 'sign-in refused')
}

/** Catches up, so that a recent password change or lockout is seen. @throws ServiceRefused no-users-yet */
export async function prepareSignIn(access: Access): Promise<void> {
  await access.read()
  await awaitBootstrap(access)
  requireSigningKey(access)
}

export function usesStoredPassword({ service }: Access, user: User | null): boolean {
  return user !== null && mayUseStoredPassword(service.internal.identity, user)
}

async function signInWithStoredPassword(access: Access, attempt: Attempt): Promise<User | null> {
  const { user, password } = attempt
  const isValid = await matchesStoredPassword(access, attempt)
  return isValid && user !== null ? recordLogin(access, user, password) : null
}

async function signInAtDirectory(
  access: Access,
  ldap: LdapDirectory,
  rules: ProviderRules,
  entered: Attempt,
): Promise<User | null> {
  const { password } = entered
  requireBelowLimits(access, { ...entered, user: null })
  const entry = await fromProvider(access, ldap.find(entered.username))
  // LDAP matches many spellings of a name to one entry, so failures are counted per entry and not per spelling.
  const user =
    entry &&
    access.view.reads.identities().userWithIdentity(entry.identity.issuer, entry.identity.subject)
  const attempt = {
    username: user?.username ?? entry?.username ?? entered.username,
    user,
    password,
  }
  const person = await withinLimits(access, attempt, async () => {
    const verified = entry && (await fromProvider(access, ldap.verify(entry, password)))
    // An unknown name may be a password in the wrong field, so it is not logged.
    const logFields = { client: access.client.address, dn: entry?.dn ?? null }
    if (verified === null)
      access.service.internal.log.info(logFields, 'the directory does not accept the sign-in')
    return verified
  })
  return person && admit(access, rules, person, nameAndAddressKey(access, attempt))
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
 * For a signed-in user who must repeat the password.
 * @throws ServiceRefused password-elsewhere, and as `withinLimits`
 */
export async function checkPassword(access: Access, attempt: Attempt): Promise<boolean> {
  if (!usesStoredPassword(access, attempt.user))
    throw new ServiceRefused({ code: 'password-elsewhere' })
  return matchesStoredPassword(access, attempt)
}

/** @returns whether an active user has this password, and may use it */
async function matchesStoredPassword(access: Access, attempt: Attempt): Promise<boolean> {
  const { user, password } = attempt
  const { hasher } = access.service.internal.identity
  const hasHash = user !== null && user.passwordHash !== NO_PASSWORD
  const hash = hasHash && usesStoredPassword(access, user) ? user.passwordHash : null
  const check = async () =>
    (await hasher.verify(hash, password)) && user?.isActive === true ? user : null
  return (await withinLimits(access, attempt, check)) !== null
}

/**
 * Checks the limits both before and after the password, so that parallel guessing gains nothing. Failures are counted.
 * @param check gives null for a failure
 * @throws ServiceRefused too-many-attempts; TooBusyError
 */
async function withinLimits<Result>(
  access: Access,
  attempt: Attempt,
  check: () => Promise<Result | null>,
): Promise<Result | null> {
  requireBelowLimits(access, attempt)
  const result = await check()
  requireBelowLimits(access, attempt)
  if (result !== null) return result
  const { failuresMax, windowMs } = access.service.options.login
  if ((await countFailure(access, attempt)) > failuresMax)
    throw new ServiceRefused({
      code: 'too-many-attempts',
      waitMs: Math.max(windowMs, waitMsOf(access, attempt)),
    })
  return null
}

/** @throws ServiceRefused too-many-attempts */
function requireBelowLimits(access: Access, attempt: Attempt): void {
  const waitMs = waitMsOf(access, attempt)
  if (waitMs > 0) throw new ServiceRefused({ code: 'too-many-attempts', waitMs })
}

/**
 * How long attempts are still refused, rounded up to minutes; 0 if they are not. The wait is the same whether or not
 * the user exists.
 */
function waitMsOf(access: Access, { username, user }: Attempt): number {
  const { service } = access
  const { failuresMax, windowMs, lockAfter, lockMs } = service.options.login
  const identities = access.view.reads.identities()
  const endOfLimit = (key: string, countMax: number, withinMs: number): number => {
    const failures = identities.loginFailures(key)
    return failures !== null && failures.count >= countMax ? failures.sinceMs + withinMs : 0
  }
  const waitUntil = (endMs: number, lengthMs: number): number =>
    Math.min(lengthMs, Math.ceil((endMs - service.nowMs()) / MINUTE_MS) * MINUTE_MS)
  const lockEndMs =
    user === null
      ? Math.max(
          // A node of an older release locks a name without recording when.
          endOfLimit(nameKey(access, username), lockAfter, lockMs),
          endOfLimit(lockKey(access, username), 1, lockMs),
        )
      : (identities.user(user.id)?.lockedUntilMs ?? 0)
  const windowEndMs = endOfLimit(
    nameAndAddressKey(access, { username, user }),
    failuresMax,
    windowMs,
  )
  return Math.max(0, waitUntil(lockEndMs, lockMs), waitUntil(windowEndMs, windowMs))
}

/** Unknown names are locked too, so a lockout does not reveal that a user exists. @returns failures in the window */
async function countFailure(access: Access, { username, user }: Attempt): Promise<number> {
  const { windowMs, lockAfter, lockMs } = access.service.options.login
  const command = { type: 'login.fail', lockAfter, lockMs } as const
  const failuresKey = nameAndAddressKey(access, { username, user })
  const count = async (userId: number | null, key: string, withinMs: number): Promise<number> => {
    const failure = { ...command, userId, failuresKey: key, windowMs: withinMs }
    return expectResult(resultOf(await access.submitUnchecked(failure)), 'login').failures
  }
  const [failures, failuresOfName] = await Promise.all([
    count(user?.id ?? null, failuresKey, windowMs),
    user === null ? count(null, nameKey(access, username), lockMs) : 0,
  ])
  // An account's lock lasts from its last failure, so that of an unknown name must too.
  if (user === null && failuresOfName >= lockAfter)
    await count(null, lockKey(access, username), lockMs)
  return failures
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
  // The name of an existing user is not secret, so a plain hash is enough. Nodes of older releases use that hash too,
  // and all nodes must count under the same key.
  if (user !== null) return createHash('sha256').update(text).digest('base64url')
  return access.service.internal.identity.sealer.digest(text)
}

/**
 * The key that counts failures for an unknown name, from any address. It is a keyed hash, because such a name may be a
 * password typed into the wrong field, which could be brute-forced from a plain hash in a backup.
 */
function nameKey({ service }: Access, username: string): string {
  return service.internal.identity.sealer.digest(lowerCase(username))
}

/** The key whose first failure is the time at which an unknown name was locked. */
function lockKey(access: Access, username: string): string {
  return `lock ${nameKey(access, username)}`
}
