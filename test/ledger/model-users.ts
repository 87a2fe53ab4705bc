// Users and permission checks. Part of the slow reference model that the ledger is compared with.

import {
  type Command,
  type Principal,
  type Result,
  rolePermissions,
  type User,
} from '../../src/ledger/index.js'
import { edited } from './model-edits.js'
import { isForMember } from './model-grants.js'
import { modelNeeds } from './model-permissions.js'
import { checkRevision, type Now, type Reason, refuse } from './model-refused.js'

type Of<Type extends Command['type']> = Extract<Command, { type: Type }>

export class ModelUsers {
  /** In the order in which they were made. */
  users: readonly User[] = []
  private lastId = 0

  /** @param now the revision and time of the command being applied */
  constructor(private readonly now: Now) {}

  /** @returns the refusal, or null if the caller is allowed. API tokens and logouts are not modelled. */
  refusal(principal: Principal | null, command: Command): Reason | null {
    if (principal === null) return null
    if (principal.kind !== 'access') throw new Error('the test makes no permanent tokens')
    const { userId, permission, epoch } = principal
    const user = this.user(userId)
    // An access token carries the user's `epoch` at sign-in. Raising the epoch ends all of the user's sessions.
    if (!user?.isActive || user.epoch !== epoch) return 'not-signed-in'
    if (user.role === 'member' && isForMember(command)) return null
    const role = permission === 'open' ? 'admin' : user.role
    const named = permission === 'open' ? [] : [permission]
    const missing = [...named, ...modelNeeds(command, principal)].find(
      need => need === 'cluster' || !rolePermissions[role].has(need),
    )
    return missing === undefined ? null : 'not-permitted'
  }

  isAdmin(userId: number | null): boolean {
    return this.users.some(({ id, role }) => id === userId && role === 'admin')
  }

  isMember(userId: number | null): boolean {
    return this.users.some(({ id, role }) => id === userId && role === 'member')
  }

  bootstrap({ username, email, passwordHash }: Of<'user.bootstrap'>): Result {
    if (this.users.length > 0) return { type: 'none' }
    return this.add({ username, email, passwordHash, role: 'admin', theme: 'light' })
  }

  create({ type: _, ...facts }: Of<'user.create'>): Result {
    const { username } = facts
    const holder = this.users.find(user => user.username === username)
    if (holder !== undefined) return refuse('user-exists')
    return this.add(facts)
  }

  update({ id, ifRevision, set }: Of<'user.update'>): Result {
    const old = this.user(id) ?? refuse('user-not-found')
    checkRevision(ifRevision, old)
    // Whether this change ends the user's sessions.
    const ends = set.passwordHash !== undefined || (old.isActive && set.isActive === false)
    const unlocks = set.passwordHash !== undefined || set.isActive === true
    // `edited` sets the new time and revision, unless nothing changed.
    const user: User = edited(this.now, old, {
      ...old,
      ...set,
      epoch: ends ? old.epoch + 1 : old.epoch,
      ...(unlocks ? { failedLogins: 0, lockedUntilMs: null } : {}),
    })
    if (!isActiveAdmin(user)) this.checkLastAdmin(old)
    this.users = this.users.map(each => (each.id === id ? user : each))
    return { type: 'user', user }
  }

  delete({ id, ifRevision }: Of<'user.delete'>): Result {
    const old = this.user(id) ?? refuse('user-not-found')
    checkRevision(ifRevision, old)
    this.checkLastAdmin(old)
    this.users = this.users.filter(each => each.id !== id)
    return { type: 'none' }
  }

  private user(id: number): User | undefined {
    return this.users.find(each => each.id === id)
  }

  private add(facts: Pick<User, 'username' | 'email' | 'passwordHash' | 'role' | 'theme'>): Result {
    const { revision, timeMs } = this.now
    this.lastId += 1
    const user: User = {
      ...{ id: this.lastId, ...facts, isActive: true, epoch: 1 },
      ...{ lastLoginMs: null, failedLogins: 0, lockedUntilMs: null },
      ...{ createdMs: timeMs, updatedMs: timeMs, revision },
      ...{ isService: false, identity: null, groups: [], tokensUntilMs: null },
    }
    this.users = [...this.users, user]
    return { type: 'user', user }
  }

  private checkLastAdmin(user: User): void {
    const others = this.users.filter(each => each.id !== user.id && isActiveAdmin(each))
    if (isActiveAdmin(user) && others.length === 0) refuse('last-admin')
  }
}

function isActiveAdmin({ isActive, role }: User): boolean {
  return isActive && role === 'admin'
}
