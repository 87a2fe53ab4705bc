// Contract tests for every implementation of IdentityRows: saving replaces a row by key, and rows read back unchanged.
// `fixture.image()` is what a ledger would load at startup.
import type { ApiToken, User } from '../../src/ledger/index.js'
import type { WithRows } from './ledger-rows-samples.js'

export function userRow(overrides: Partial<User> = {}): User {
  return {
    id: 1,
    username: 'Anna',
    email: 'anna@example.com',
    role: 'manager',
    theme: 'dark',
    isActive: true,
    passwordHash: '$argon2id$v=19$m=19456,t=2,p=1$c2FsdA$aGFzaA',
    // Raised to end all of the user's sessions.
    epoch: 3,
    lastLoginMs: null,
    failedLogins: 0,
    lockedUntilMs: null,
    createdMs: 1000,
    updatedMs: 2000,
    revision: 7,
    isService: false,
    identity: null,
    groups: [],
    tokensUntilMs: null,
    ...overrides,
  }
}

export function apiTokenRow(overrides: Partial<ApiToken> = {}): ApiToken {
  return {
    id: 1,
    userId: 1,
    description: null,
    hash: 'aGFzaA',
    // The token's first characters.
    hint: 'ipam_abc',
    // Where the token may be used from.
    addresses: ['10.0.0.0/8', '2001:db8::/32'],
    expiresMs: null,
    createdMs: 1000,
    revision: 8,
    narrowing: null,
    isLogin: false,
    ...overrides,
  }
}

export function testIdentityRows(withRows: WithRows): void {
  withRows(
    'users and API tokens are replaced by id, read in id order, and deleted',
    (t, fixture) => {
      const { rows } = fixture
      rows.users.save(userRow({ id: 2, username: 'berta', lastLoginMs: 5, lockedUntilMs: 9 }))
      rows.users.save(userRow())
      rows.users.save(userRow({ isActive: false, role: 'user', theme: 'light', failedLogins: 4 }))
      rows.apiTokens.save(apiTokenRow({ id: 4, expiresMs: 77, description: 'CI' }))
      rows.apiTokens.save(apiTokenRow({ id: 3, addresses: [] }))
      const { users, apiTokens } = fixture.image().identity
      t.strictSame(users, [
        userRow({ isActive: false, role: 'user', theme: 'light', failedLogins: 4 }),
        userRow({ id: 2, username: 'berta', lastLoginMs: 5, lockedUntilMs: 9 }),
      ])
      t.strictSame(apiTokens, [
        apiTokenRow({ id: 3, addresses: [] }),
        apiTokenRow({ id: 4, expiresMs: 77, description: 'CI' }),
      ])
      rows.users.delete(1)
      rows.apiTokens.delete(4)
      t.strictSame(
        [fixture.image().identity.users.length, fixture.image().identity.apiTokens.length],
        [1, 1],
      )
    },
  )

  withRows('keys, revocations and failed logins are replaced and deleted by key', (t, fixture) => {
    const { rows } = fixture
    const key = { id: 'k1', secret: 's', createdMs: 1, retiresMs: null }
    rows.signingKeys.save(key)
    rows.signingKeys.save({ ...key, retiresMs: 50 })
    rows.revocations.save({ tokenId: 'b', expiresMs: 5 })
    rows.revocations.save({ tokenId: 'a', expiresMs: 6 })
    rows.loginFailures.save({ key: 'x', count: 1, sinceMs: 1 })
    rows.loginFailures.save({ key: 'x', count: 2, sinceMs: 1 })
    const { signingKeys, revocations, loginFailures } = fixture.image().identity
    t.strictSame(signingKeys, [{ ...key, retiresMs: 50 }])
    t.strictSame(revocations, [
      { tokenId: 'a', expiresMs: 6 },
      { tokenId: 'b', expiresMs: 5 },
    ])
    t.strictSame(loginFailures, [{ key: 'x', count: 2, sinceMs: 1 }])
    rows.signingKeys.delete('k1')
    rows.revocations.delete('a')
    rows.loginFailures.delete('x')
    t.strictSame(fixture.image().identity, {
      users: [],
      apiTokens: [],
      signingKeys: [],
      revocations: [{ tokenId: 'b', expiresMs: 5 }],
      loginFailures: [],
      teams: [],
      grants: [],
    })
  })
}
