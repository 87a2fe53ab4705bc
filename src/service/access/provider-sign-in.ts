// Turns what an identity provider says about somebody into a user, with the role and teams that the groups give.
import { type Person, ProviderError, type ProviderFault } from '../../auth/index.js'
import type { Role, User } from '../../ledger/index.js'
import type { Access } from '../access.js'
import type { ProviderRules } from '../ports.js'
import { expectResult, Refused, resultOf, ServiceRefused } from '../refusals.js'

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

/** @throws ServiceRefused if the provider fails */
export async function fromProvider<Answer>(
  access: Access,
  asking: Promise<Answer>,
): Promise<Answer> {
  try {
    return await asking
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
  const { identity, username, groups } = person
  const known = access.view.reads.identities().userWithIdentity(identity.issuer, identity.subject)
  const role = roleOf(access, rules, groups)
  const noAccess = (detail: string) =>
    refusedSignIn(access, { code: 'no-access' }, { username, ...identity, groups, detail })
  if (known?.isActive === false) throw noAccess('the user is deactivated')
  const record = async (given: Role, tokensUntilMs: number) => {
    const command = {
      type: 'provider.sign-in',
      ...person,
      email: person.email ?? '',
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
    if (role !== null) return await record(role, service.nowMs() + rules.tokensTtlMs)
    // Whoever has lost the last group must not keep the old role through a session or a token.
    if (known !== null) await record('member', service.nowMs())
  } catch (error) {
    if (error instanceof Refused)
      service.internal.log.warn({ username, reason: error.refusal.code }, 'sign-in refused')
    throw error
  }
  throw noAccess('no group gives a role or a team')
}

/** The highest role that a group gives. @returns null for no access */
function roleOf(access: Access, rules: ProviderRules, groups: readonly string[]): Role | null {
  const hasOneOf = (wanted: readonly string[]) => wanted.some(group => groups.includes(group))
  const ranked = ['admin', 'manager', 'user'] as const
  const role = ranked.find(each => each === rules.defaultRole || hasOneOf(rules.roleGroups[each]))
  const teams = access.view.reads.identities().teams()
  return role ?? (teams.some(team => hasOneOf(team.groups)) ? 'member' : rules.defaultRole)
}
