// A write-through cache of users, tokens, keys and failed logins, because every request needs them.

import type { GenericEntityRows } from '../../features/kinds.js'
import type { UndoList } from '../../space/undo-list.js'
import { AccessTable } from './access-table.js'
import type { Grant, Narrowing, Team } from './entities.js'
import type {
  ApiToken,
  LoginFailures,
  ProviderIdentity,
  Revocation,
  SigningKey,
  StoredIdentities,
  User,
} from './identity.js'
import { Rights } from './rights.js'
import { ScopeIndex } from './scope-index.js'

type Rows = Pick<
  GenericEntityRows,
  'users' | 'apiTokens' | 'signingKeys' | 'revocations' | 'loginFailures' | 'teams' | 'grants'
>

/** The read-only view. */
export interface IdentityView {
  user(id: number): User | null
  userNamed(username: string): User | null
  /** In id order. */
  users(): readonly User[]
  readonly userCount: number
  userWithIdentity(issuer: string, subject: string): User | null
  team(id: number): Team | null
  teamNamed(name: string): Team | null
  /** In id order, as are the next three lists. */
  teams(): readonly Team[]
  /** The teams that list the user, or one of the user's groups. */
  teamsOf(userId: number): readonly Team[]
  grants(): readonly Grant[]
  /** The user's own, and those of the user's teams. */
  grantsOf(userId: number): readonly Grant[]
  grant(id: number): Grant | null
  /** None for a user who is deleted or inactive. The same object until the user's role or groups, a team or a grant changes. */
  rightsOf(userId: number, narrowing: Narrowing | null): Rights
  apiToken(id: number): ApiToken | null
  apiTokenByHash(hash: string): ApiToken | null
  /** In id order. */
  apiTokensOf(userId: number): readonly ApiToken[]
  /** Oldest first; the last one signs new tokens. */
  signingKeys(): readonly SigningKey[]
  isRevoked(tokenId: string): boolean
  loginFailures(key: string): LoginFailures | null
  /**
   * Whether any key, token, revocation or login failure has expired, so that the `identity.tidy` command can delete it.
   * @param times.failuresBeforeMs a count of failed logins that began before this time has expired
   */
  hasExpired(times: { readonly timeMs: number; readonly failuresBeforeMs: number }): boolean
}

/** @param endMs null = never */
export function isPast(endMs: number | null, timeMs: number): boolean {
  return endMs !== null && endMs <= timeMs
}

export class Identities implements IdentityView {
  readonly access: AccessTable
  readonly tokenScopes = new ScopeIndex<ApiToken>()
  readonly #rows: Rows
  readonly #users = new Map<number, User>()
  readonly #userIdsByName = new Map<string, number>()
  readonly #userIdsByIdentity = new Map<string, number>()
  readonly #apiTokens = new Map<number, ApiToken>()
  readonly #apiTokenIdsByHash = new Map<string, number>()
  readonly #apiTokenIdsByUser = new Map<number, Set<number>>()
  readonly #undo: UndoList
  #signingKeys: readonly SigningKey[] = []
  readonly #revocations = new Map<string, Revocation>()
  readonly #loginFailures = new Map<string, LoginFailures>()

  constructor(rows: Rows, undo: UndoList) {
    this.access = new AccessTable(rows, undo)
    this.#rows = rows
    this.#undo = undo
  }

  /** Fills the cache at startup. `image` holds all stored rows. */
  load(image: StoredIdentities): void {
    this.access.load(image)
    for (const user of image.users) this.#putUser(user)
    for (const token of image.apiTokens) this.#putApiToken(token)
    this.#signingKeys = [...image.signingKeys].sort(byAge)
    for (const revocation of image.revocations)
      this.#revocations.set(revocation.tokenId, revocation)
    for (const failures of image.loginFailures) this.#loginFailures.set(failures.key, failures)
  }

  user(id: number): User | null {
    return this.#users.get(id) ?? null
  }

  userNamed(username: string): User | null {
    const id = this.#userIdsByName.get(nameKey(username))
    return id === undefined ? null : this.user(id)
  }

  users(): readonly User[] {
    return [...this.#users.values()].sort((a, b) => a.id - b.id)
  }

  get userCount(): number {
    return this.#users.size
  }

  userWithIdentity(issuer: string, subject: string): User | null {
    const id = this.#userIdsByIdentity.get(identityKey({ issuer, subject }))
    return id === undefined ? null : this.user(id)
  }

  /** A transaction can edit users but creates none, so only an edit can be rolled back. */
  saveUser(user: User): void {
    const former = this.user(user.id)
    if (former !== null) this.#undo.push(() => this.#putUser(former))
    this.#putUser(user)
    this.#rows.users.save(user)
  }

  /** Also deletes the user's API tokens and grants. */
  deleteUser(user: User): void {
    const { id, username } = user
    for (const grant of this.access.grantsTo({ userId: id, teamId: null }))
      this.access.deleteGrant(grant)
    this.#forgetIdentity(id)
    this.access.forgetRights(id)
    for (const token of this.apiTokensOf(id)) this.deleteApiToken(token)
    this.#undo.push((): void => this.#putUser(user))
    this.#users.delete(id)
    this.#userIdsByName.delete(nameKey(username))
    this.#rows.users.delete(id)
  }

  team(id: number): Team | null {
    return this.access.team(id)
  }

  teamNamed(name: string): Team | null {
    return this.access.teamNamed(name)
  }

  teams(): readonly Team[] {
    return this.access.teams()
  }

  teamsOf(userId: number): readonly Team[] {
    const user = this.user(userId)
    return user === null ? [] : this.access.teamsOf(user)
  }

  grant(id: number): Grant | null {
    return this.access.grant(id)
  }

  grants(): readonly Grant[] {
    return this.access.grants()
  }

  grantsOf(userId: number): readonly Grant[] {
    const user = this.user(userId)
    return user === null ? [] : this.access.grantsOf(user)
  }

  rightsOf(userId: number, narrowing: Narrowing | null): Rights {
    const user = this.user(userId)
    if (user?.isActive) return this.access.rightsOf(user, narrowing)
    return new Rights(userId, 'member', [], narrowing)
  }

  apiToken(id: number): ApiToken | null {
    return this.#apiTokens.get(id) ?? null
  }

  apiTokenByHash(hash: string): ApiToken | null {
    const id = this.#apiTokenIdsByHash.get(hash)
    return id === undefined ? null : this.apiToken(id)
  }

  /** Those that are narrowed and have not expired, in id order. */
  narrowedTokens(timeMs: number): readonly ApiToken[] {
    return [...this.#apiTokens.values()]
      .filter(({ narrowing, expiresMs }) => narrowing !== null && !isPast(expiresMs, timeMs))
      .sort((a, b) => a.id - b.id)
  }

  apiTokensOf(userId: number): readonly ApiToken[] {
    const ids = [...(this.#apiTokenIdsByUser.get(userId) ?? [])].sort((a, b) => a - b)
    return ids.map(id => this.#apiTokens.get(id)).filter(token => token !== undefined)
  }

  /** In id order. The map's own order differs between nodes, because a dry run removes a token and adds it again. */
  apiTokens(): readonly ApiToken[] {
    return [...this.#apiTokens.values()].sort((a, b) => a.id - b.id)
  }

  saveApiToken(token: ApiToken): void {
    this.#rememberApiToken(token.id)
    this.#putApiToken(token)
    this.#rows.apiTokens.save(token)
  }

  deleteApiToken({ id }: ApiToken): void {
    this.#rememberApiToken(id)
    this.#dropApiToken(id)
    this.#rows.apiTokens.delete(id)
  }

  signingKeys(): readonly SigningKey[] {
    return this.#signingKeys
  }

  /** Adds or replaces. */
  saveSigningKey(key: SigningKey): void {
    this.#signingKeys = [...this.#signingKeys.filter(({ id }) => id !== key.id), key].sort(byAge)
    this.#rows.signingKeys.save(key)
  }

  deleteSigningKey({ id }: SigningKey): void {
    this.#signingKeys = this.#signingKeys.filter(key => key.id !== id)
    this.#rows.signingKeys.delete(id)
  }

  isRevoked(tokenId: string): boolean {
    return this.#revocations.has(tokenId)
  }

  get revocationCount(): number {
    return this.#revocations.size
  }

  revocations(): Iterable<Revocation> {
    return this.#revocations.values()
  }

  saveRevocation(revocation: Revocation): void {
    this.#revocations.set(revocation.tokenId, revocation)
    this.#rows.revocations.save(revocation)
  }

  deleteRevocation(tokenId: string): void {
    this.#revocations.delete(tokenId)
    this.#rows.revocations.delete(tokenId)
  }

  loginFailures(key: string): LoginFailures | null {
    return this.#loginFailures.get(key) ?? null
  }

  get loginFailureCount(): number {
    return this.#loginFailures.size
  }

  allLoginFailures(): Iterable<LoginFailures> {
    return this.#loginFailures.values()
  }

  saveLoginFailures(failures: LoginFailures): void {
    this.#loginFailures.set(failures.key, failures)
    this.#rows.loginFailures.save(failures)
  }

  deleteLoginFailures(key: string): void {
    if (this.#loginFailures.delete(key)) this.#rows.loginFailures.delete(key)
  }

  hasExpired({ timeMs, failuresBeforeMs }: Parameters<IdentityView['hasExpired']>[0]): boolean {
    const isExpired = (token: { readonly expiresMs: number | null }) =>
      isPast(token.expiresMs, timeMs)
    return (
      this.#signingKeys.some(({ retiresMs }) => isPast(retiresMs, timeMs)) ||
      some(this.#loginFailures.values(), ({ sinceMs }) => sinceMs < failuresBeforeMs) ||
      some(this.#revocations.values(), isExpired) ||
      some(this.#apiTokens.values(), isExpired)
    )
  }

  #forgetIdentity(userId: number): void {
    const identity = this.user(userId)?.identity
    if (identity) this.#userIdsByIdentity.delete(identityKey(identity))
  }

  #putUser(user: User): void {
    this.#forgetIdentity(user.id)
    // Anyone can change a user's row, with a wrong password. That must not make the node read all its grants again.
    const former = this.user(user.id)
    if (former?.role !== user.role || JSON.stringify(former.groups) !== JSON.stringify(user.groups))
      this.access.forgetRights(user.id)
    if (user.identity !== null) this.#userIdsByIdentity.set(identityKey(user.identity), user.id)
    this.#users.set(user.id, user)
    this.#userIdsByName.set(nameKey(user.username), user.id)
  }

  /** An edit of a user can end login tokens, so a dry run or a refused transaction must be able to put them back. */
  #rememberApiToken(id: number): void {
    const former: ApiToken | null = this.apiToken(id)
    this.#undo.push((): void => {
      if (former === null) this.#dropApiToken(id)
      else this.#putApiToken(former)
    })
  }

  #dropApiToken(id: number): void {
    const token: ApiToken | null = this.apiToken(id)
    if (token === null) return
    this.#forgetScopesOf(id)
    this.#apiTokens.delete(id)
    this.#apiTokenIdsByUser.get(token.userId)?.delete(id)
    this.#apiTokenIdsByHash.delete(token.hash)
  }

  #forgetScopesOf(tokenId: number): void {
    const token = this.apiToken(tokenId)
    if (token === null) return
    for (const scope of token.narrowing?.scopes ?? []) this.tokenScopes.delete(scope, token)
  }

  #putApiToken(token: ApiToken): void {
    this.#forgetScopesOf(token.id)
    for (const scope of token.narrowing?.scopes ?? []) this.tokenScopes.add(scope, token)
    this.#apiTokens.set(token.id, token)
    this.#apiTokenIdsByHash.set(token.hash, token.id)
    const ids = this.#apiTokenIdsByUser.get(token.userId)
    if (ids === undefined) this.#apiTokenIdsByUser.set(token.userId, new Set([token.id]))
    else ids.add(token.id)
  }
}

function some<T>(items: Iterable<T>, predicate: (item: T) => boolean): boolean {
  for (const item of items) if (predicate(item)) return true
  return false
}

/** Usernames are case-insensitive in ASCII only, since other case mappings depend on the runtime's Unicode version. */
function nameKey(username: string): string {
  return username.replace(/[A-Z]/g, letter => letter.toLowerCase())
}

function identityKey({ issuer, subject }: ProviderIdentity): string {
  return JSON.stringify([issuer, subject])
}

function byAge(a: SigningKey, b: SigningKey): number {
  if (a.createdMs !== b.createdMs) return a.createdMs - b.createdMs
  return a.id < b.id ? -1 : 1
}
