// A confined caller sees their own user, tokens, teams and grants, and nobody else's.
import type { IdentityView, User } from '../../ledger/index.js'
import { closed, type Visibility } from './visibility.js'

export function scopedIdentities(visibility: Visibility): IdentityView {
  const all = visibility.whole.identities()
  const { userId } = visibility.rights
  const refuse = closed(visibility)
  const ifOwn = (user: User | null) => (user?.id === userId ? user : null)
  const [teams, grants] = [() => all.teamsOf(userId), () => all.grantsOf(userId)]
  return {
    user: id => ifOwn(all.user(id)),
    userNamed: name => ifOwn(all.userNamed(name)),
    apiToken: id => all.apiTokensOf(userId).find(token => token.id === id) ?? null,
    apiTokensOf: id => (id === userId ? all.apiTokensOf(id) : []),
    team: id => teams().find(team => team.id === id) ?? null,
    teamsOf: id => (id === userId ? teams() : []),
    grant: id => grants().find(grant => grant.id === id) ?? null,
    grantsOf: id => (id === userId ? grants() : []),
    rightsOf: (id, narrowing) => (id === userId ? all.rightsOf(id, narrowing) : refuse()),
    // For checking the old password when it is changed.
    loginFailures: key => all.loginFailures(key),
    get userCount() {
      return refuse()
    },
    users: refuse,
    userWithIdentity: refuse,
    teamNamed: refuse,
    teams: refuse,
    grants: refuse,
    apiTokenByHash: refuse,
    signingKeys: refuse,
    isRevoked: refuse,
    hasExpired: refuse,
  }
}
