// A write-through cache of teams and grants, indexed by whom they are for, and of the rights that follow from them.

import { valueAt } from '../../../lib/index.js'
import type { GenericEntityRows } from '../../features/kinds.js'
import type { UndoList } from '../../space/undo-list.js'
import { type Grant, type Narrowing, type Scope, scopeKey, type Team } from './entities.js'
import type { User } from './identity.js'
import { Rights } from './rights.js'
import { ScopeIndex } from './scope-index.js'

/** Bounds the memory that cached rights take: each counts once, and once more for each of its grants. */
const CACHED_GRANTS_MAX = 200_000

type Holder = Pick<Grant, 'userId' | 'teamId'>
type Terms = Omit<Grant, 'id' | 'createdMs' | 'revision'>

export class AccessTable {
  readonly grantScopes = new ScopeIndex<Grant>()
  readonly #rows: Pick<GenericEntityRows, 'teams' | 'grants'>
  readonly #undo: UndoList
  readonly #teams = new Map<number, Team>()
  readonly #teamsByName = new Map<string, Team>()
  /** By a user's id, or a group's name. */
  readonly #teamsByMember = new Map<number | string, Set<Team>>()
  readonly #grants = new Map<number, Grant>()
  readonly #grantsByHolder = new Map<string, Set<Grant>>()
  readonly #grantsByScope = new Map<string, Set<Grant>>()
  readonly #grantsByTerms = new Map<string, Grant>()
  /** By user, then by narrowing. */
  readonly #rights = new Map<number, Map<string, Rights>>()
  #cachedGrantCount = 0

  constructor(rows: Pick<GenericEntityRows, 'teams' | 'grants'>, undo: UndoList) {
    this.#rows = rows
    this.#undo = undo
  }

  load(image: { readonly teams: readonly Team[]; readonly grants: readonly Grant[] }): void {
    for (const team of image.teams) this.#putTeam(team)
    for (const grant of image.grants) this.#putGrant(grant)
  }

  team(id: number): Team | null {
    return this.#teams.get(id) ?? null
  }

  teamNamed(name: string): Team | null {
    return this.#teamsByName.get(name) ?? null
  }

  teams(): readonly Team[] {
    return inIdOrder(this.#teams.values())
  }

  get teamCount(): number {
    return this.#teams.size
  }

  teamsOf({ id, groups }: User): readonly Team[] {
    const teams = [id, ...groups].flatMap(member => [...(this.#teamsByMember.get(member) ?? [])])
    return inIdOrder(new Set(teams))
  }

  saveTeam(team: Team): void {
    this.#rememberTeam(team.id)
    this.#dropTeam(team.id)
    this.#putTeam(team)
    this.#rows.teams.save(team)
  }

  /** Also deletes the team's grants. */
  deleteTeam(id: number): void {
    for (const grant of this.grantsTo({ userId: null, teamId: id })) this.deleteGrant(grant)
    this.#rememberTeam(id)
    this.#dropTeam(id)
    this.#rows.teams.delete(id)
  }

  grant(id: number): Grant | null {
    return this.#grants.get(id) ?? null
  }

  grants(): readonly Grant[] {
    return inIdOrder(this.#grants.values())
  }

  get grantCount(): number {
    return this.#grants.size
  }

  /** Those that name this very user or team, in no order. */
  grantsTo(holder: Holder): readonly Grant[] {
    return [...(this.#grantsByHolder.get(holderKey(holder)) ?? [])]
  }

  /** Those that name this very scope, in id order. */
  grantsOn(scope: Scope): readonly Grant[] {
    return inIdOrder(this.#grantsByScope.get(scopeKey(scope)) ?? [])
  }

  /** The grant that allows the same to the same user or team. */
  grantWith(terms: Terms): Grant | null {
    return this.#grantsByTerms.get(termsKey(terms)) ?? null
  }

  grantsOf(user: User): readonly Grant[] {
    const teams = this.teamsOf(user).map(({ id }) => ({ userId: null, teamId: id }))
    const holders = [{ userId: user.id, teamId: null }, ...teams]
    return inIdOrder(holders.flatMap(holder => this.grantsTo(holder)))
  }

  addGrant(grant: Grant): void {
    this.#putGrant(grant)
    this.#rows.grants.save(grant)
    this.#undo.push(() => this.#dropGrant(grant))
  }

  deleteGrant(grant: Grant): void {
    this.#dropGrant(grant)
    this.#rows.grants.delete(grant.id)
    this.#undo.push(() => this.#putGrant(grant))
  }

  /** For a VRF or number pool that is deleted. */
  deleteGrantsOn(kind: 'vrf' | 'number-pool' | 'zone', id: number): void {
    for (const grant of this.#grants.values()) {
      const { scope } = grant
      if (scope.id === id && (scope.kind === 'cidr' ? 'vrf' : scope.kind) === kind)
        this.deleteGrant(grant)
    }
  }

  rightsOf(user: User, narrowing: Narrowing | null): Rights {
    const key =
      narrowing === null ? '' : [narrowing.level, ...narrowing.scopes.map(scopeKey)].join()
    const cached = this.#rights.get(user.id)?.get(key)
    if (cached !== undefined) return cached
    if (this.#cachedGrantCount > CACHED_GRANTS_MAX) this.#forgetAllRights()
    const grants = this.grantsOf(user)
    const rights = new Rights(user.id, user.role, grants, narrowing)
    valueAt(this.#rights, user.id, new Map()).set(key, rights)
    this.#cachedGrantCount += 1 + grants.length
    return rights
  }

  /** Call when the user's role or groups change. */
  forgetRights(userId: number): void {
    this.#rights.delete(userId)
  }

  #forgetAllRights(): void {
    this.#rights.clear()
    this.#cachedGrantCount = 0
  }

  /** Lets a refused transaction roll the team back. */
  #rememberTeam(id: number): void {
    const former = this.team(id)
    this.#undo.push(() => {
      this.#dropTeam(id)
      if (former !== null) this.#putTeam(former)
    })
  }

  #putTeam(team: Team): void {
    this.#teams.set(team.id, team)
    this.#teamsByName.set(team.name, team)
    for (const member of membersOf(team)) valueAt(this.#teamsByMember, member, new Set()).add(team)
    this.#forgetAllRights()
  }

  #dropTeam(id: number): void {
    const team = this.team(id)
    if (team === null) return
    this.#teams.delete(id)
    this.#teamsByName.delete(team.name)
    for (const member of membersOf(team)) removeFrom(this.#teamsByMember, member, team)
  }

  #putGrant(grant: Grant): void {
    this.#grants.set(grant.id, grant)
    this.grantScopes.add(grant.scope, grant)
    this.#grantsByTerms.set(termsKey(grant), grant)
    valueAt(this.#grantsByHolder, holderKey(grant), new Set()).add(grant)
    valueAt(this.#grantsByScope, scopeKey(grant.scope), new Set()).add(grant)
    this.#forgetAllRights()
  }

  #dropGrant(grant: Grant): void {
    this.#grants.delete(grant.id)
    this.grantScopes.delete(grant.scope, grant)
    this.#grantsByTerms.delete(termsKey(grant))
    removeFrom(this.#grantsByHolder, holderKey(grant), grant)
    removeFrom(this.#grantsByScope, scopeKey(grant.scope), grant)
    this.#forgetAllRights()
  }
}

function membersOf({ userIds, groups }: Team): readonly (number | string)[] {
  return [...userIds, ...groups]
}

function holderKey({ userId, teamId }: Holder): string {
  return userId === null ? `team ${teamId}` : `user ${userId}`
}

function termsKey(terms: Terms): string {
  const { scope, level, ownOnly, addressesMax, prefixLengthMin } = terms
  return [holderKey(terms), scopeKey(scope), level, ownOnly, addressesMax, prefixLengthMin].join()
}

function removeFrom<Key, Item>(index: Map<Key, Set<Item>>, key: Key, item: Item): void {
  const items = index.get(key)
  items?.delete(item)
  if (items?.size === 0) index.delete(key)
}

function inIdOrder<Item extends { readonly id: number }>(items: Iterable<Item>): readonly Item[] {
  return [...items].sort((a, b) => a.id - b.id)
}
