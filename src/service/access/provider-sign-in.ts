// Turns what an identity provider says about somebody into a user, with the role and teams that the groups give.
import { type Person, ProviderError, type ProviderFault } from '../../auth/index.js'
import type { Role, User } from '../../ledger/index.js'
import { type Failure, isFailure } from '../../lib/index.js'
import type { Access } from '../access.js'
import type { ProviderRules } from '../ports.js'
import { expectResult, Refused, resultOf, ServiceRefused } from '../refusals.js'
import { storableGroups, storableNames } from './storable-person.js'

/** How much of the groups that are left out goes into the log. */
const LOGGED_GROUPS_MAX = 20
const LOGGED_CHARACTERS_MAX = 200

export type ProviderRefusal =
  | { readonly [Code in ProviderFault]: { readonly code: Code } }[ProviderFault]
  | { readonly code: 'no-access' }
  | { readonly code: 'no-provider' }
  | { readonly code: 'sign-in-expired' }
  | { readonly code: 'foreign-return-path' }
  | { readonly code: 'password-elsewhere' }

/** Logs the reason, which the client is not told. @param facts never a password, code or token */
export function refusedSignIn(
  access: Access,
  refusal: ProviderRefusal,
  facts: object = {},
): ServiceRefused {
  const line = { client: access.client.address, reason: refusal.code, ...facts }
  access.service.internal.log.warn(line, 'sign-in refused')
  return new ServiceRefused(refusal)
}

type NullForFailure<Answer> = Answer extends Failure ? null : Answer

/**
 * @returns null if the directory refuses an account. Its reason goes only to the log, as it shows that the account exists.
 * @throws ServiceRefused if the provider fails
 */
export async function fromProvider<Answer>(
  access: Access,
  asking: Promise<Answer>,
): Promise<NullForFailure<Answer>> {
  try {
    const answer = await asking
    if (!isFailure(answer)) return answer as NullForFailure<Answer>
    const { ok: _, ...facts } = answer
    const line = { client: access.client.address, ...facts }
    access.service.internal.log.info(line, 'the directory refuses the account')
    return null as NullForFailure<Answer>
  } catch (error) {
    if (!(error instanceof ProviderError)) throw error
    throw refusedSignIn(access, { code: error.code }, { detail: error.message })
  }
}

/**
 * Call `read` first.
 * @param failuresKey the failed logins to forget
 * @throws ServiceRefused no-access; Refused; GatewayError
 */
export async function admit(
  access: Access,
  rules: ProviderRules,
  person: Person,
  failuresKey: string,
): Promise<User> {
  const { service } = access
  const { identity, groups, objection = null } = person
  const { username, email } = storableNames(person)
  const known = userOf(access, person)
  const role = objection === null ? roleOf(access, rules, groups) : null
  const noAccess = (detail: string) =>
    refusedSignIn(access, { code: 'no-access' }, { username, ...identity, groups, detail })
  if (known?.isActive === false) throw noAccess('the user is deactivated')
  const linkedBySub = known === null ? userLinkedBySub(access, person) : null
  if (role !== null && linkedBySub !== null)
    throw noAccess(
      `the user ${linkedBySub.username} is linked to the same value, but as the claim sub, and may be somebody else; link that user again, with their value of auth.oidc.subject_claim`,
    )
  const record = async (given: Role, tokensUntilMs: number) => {
    const command = {
      type: 'provider.sign-in',
      identity,
      username,
      email,
      groups:
        objection === null ? groupsToStore(access, rules, known?.username ?? username, groups) : [],
      role: given,
      tokensUntilMs,
      failuresKey,
    } as const
    const outcome = await access.submitUnchecked(command, known?.username ?? username)
    const { user } = expectResult(resultOf(outcome), 'user')
    if (user.role !== given)
      service.internal.log.warn(
        { username: user.username, groups },
        'the last admin keeps the role, although no group gives it',
      )
    return user
  }
  try {
    if (known !== null) await moveLink(access, known, person)
    if (role !== null) return await record(role, service.nowMs() + rules.tokensTtlMs)
    // Whoever has lost the last group must not keep the old role through a session or a token.
    if (known !== null) await record('member', service.nowMs())
  } catch (error) {
    if (error instanceof Refused)
      service.internal.log.warn(
        { username, reason: error.refusal.code, detail: error.refusal },
        'sign-in refused',
      )
    throw error
  }
  throw noAccess(objection ?? 'no group gives a role or a team')
}

/** Also finds a user who was linked before `auth.oidc.subject_claim` was changed. */
function userOf(access: Access, { identity, otherIdentities = [] }: Person): User | null {
  const identities = access.view.reads.identities()
  const users = [identity, ...otherIdentities].map(({ issuer, subject }) =>
    identities.userWithIdentity(issuer, subject),
  )
  return users.find(user => user !== null) ?? null
}

/**
 * The user whose `sub` equals the value of this person's subject claim. Either that is somebody else, or an admin gave
 * the value before setting the option. It is not safe to admit the person as that user, nor to create a second one.
 */
function userLinkedBySub(access: Access, { identity }: Person): User | null {
  const plainIssuer = identity.issuer.replace(/#.*/, '')
  return access.view.reads.identities().userWithIdentity(plainIssuer, identity.subject)
}

/** Links a user who was found by a former subject claim to the current one. @throws Refused; GatewayError */
async function moveLink(access: Access, user: User, { identity }: Person): Promise<void> {
  if (user.identity?.issuer === identity.issuer) return
  const { id, username } = user
  resultOf(await access.submitUnchecked({ type: 'user.link', id, identity }, username))
  access.service.internal.log.info(
    { username, from: user.identity, to: identity },
    'the user is now linked by another subject claim',
  )
}

/** Logs the groups that are left out. */
function groupsToStore(
  access: Access,
  rules: ProviderRules,
  username: string,
  groups: readonly string[],
): readonly string[] {
  const teams = access.view.reads.identities().teams()
  const { kept, unusable, surplus } = storableGroups(groups, {
    byRoles: Object.values(rules.roleGroups).flat(),
    byTeams: teams.flatMap(team => team.groups),
  })
  const summaryOf = (names: readonly string[]) => ({
    count: names.length,
    first: names.slice(0, LOGGED_GROUPS_MAX).map(name => name.slice(0, LOGGED_CHARACTERS_MAX)),
  })
  if (unusable.length > 0 || surplus.length > 0)
    access.service.internal.log.warn(
      { username, unusable: summaryOf(unusable), surplus: summaryOf(surplus) },
      'some groups of the user cannot be stored, and are left out',
    )
  return kept
}

/** The highest role that a group gives. @returns null for no access */
function roleOf(access: Access, rules: ProviderRules, groups: readonly string[]): Role | null {
  const hasOneOf = (wanted: readonly string[]) => wanted.some(group => groups.includes(group))
  const ranked = ['admin', 'manager', 'user'] as const
  const role = ranked.find(each => each === rules.defaultRole || hasOneOf(rules.roleGroups[each]))
  const teams = access.view.reads.identities().teams()
  return role ?? (teams.some(team => hasOneOf(team.groups)) ? 'member' : rules.defaultRole)
}
