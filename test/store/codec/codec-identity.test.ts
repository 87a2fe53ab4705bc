// The log encoding of user and token commands, and of a request's principal (the authenticated caller). It must never
// change.

import type { Command, Principal, Request } from '../../../src/ledger/index.js'
import { decodeCommand, encodeCommand } from '../../../src/store/codec/command-codec.js'
import { packWithFormat, unpackWithFormat } from '../../../src/store/codec/packed.js'
import { decodeRequest, encodeRequest } from '../../../src/store/index.js'
import { t } from '../../support/tap.js'

/** Wraps a command in the log. `session`, `sequence` and `awaitedFrom` detect retries, and do not matter here. */
const sample: Request = {
  version: 4,
  session: { nodeId: 1, start: 1 },
  sequence: 1,
  awaitedFrom: 0,
  origin: { actor: 'anna', clientAddress: null, userAgent: null },
  principal: null,
  idempotency: null,
  command: { type: 'identity.tidy', failuresBeforeMs: 5, rowsMax: 10 },
}
/** The principal of an access token. A user's `epoch` is a counter; raising it revokes all their access tokens. */
const signedIn = (set: object = {}) => ({
  ...{ kind: 'access', userId: 7, permission: 'update', tokenId: 'jti', epoch: 3 },
  ...set,
})

t.test('commands keep their encoding in the log', async t => {
  const target = { id: 5, ifRevision: null }
  // Each command with its encoding, which starts with the code of the command type.
  for (const [command, values] of [
    [
      { type: 'user.bootstrap', username: 'admin', email: 'a@b', passwordHash: 'h' },
      [40, 'admin', 'a@b', 'h'],
    ],
    [
      {
        type: 'user.create',
        username: 'anna',
        email: 'a@b',
        role: 'manager',
        theme: 'dark',
        passwordHash: 'h',
      },
      [41, 'anna', 'a@b', 1, 1, 'h'],
    ],
    [
      { type: 'user.update', ...target, set: { role: 'user', isActive: false } },
      [42, 5, null, { role: 'user', isActive: false }],
    ],
    [{ type: 'user.delete', id: 5, ifRevision: 9 }, [43, 5, 9]],
    [{ type: 'login.record', userId: 5, failuresKey: 'k', renewedHash: null }, [44, 5, 'k', null]],
    [
      {
        type: 'login.fail',
        userId: null,
        failuresKey: 'k',
        windowMs: 60_000,
        lockAfter: 10,
        lockMs: 900_000,
      },
      [45, null, 'k', 60_000, 10, 900_000],
    ],
    [
      {
        type: 'api-token.create',
        userId: 5,
        description: null,
        hash: 'h',
        hint: 'ipam_abcd',
        addresses: ['10.0.0.0/8'],
        ttlMs: null,
      },
      [46, 5, null, 'h', 'ipam_abcd', ['10.0.0.0/8'], null],
    ],
    [{ type: 'api-token.revoke', id: 5 }, [47, 5]],
    [{ type: 'access-token.revoke', tokenId: 'j', expiresMs: 77 }, [48, 'j', 77]],
    [
      { type: 'signing-key.rotate', id: 'k', secret: 's', keepMs: 5, onlyFirst: true },
      [49, 'k', 's', 5, true],
    ],
    [{ type: 'identity.tidy', failuresBeforeMs: 5, rowsMax: 10 }, [50, 5, 10]],
  ] as unknown as [Command, unknown[]][]) {
    t.strictSame(encodeCommand(command), values)
    t.strictSame(decodeCommand(values), command)
  }
})

t.test('a request has format 1, or format 2 with its principal as the last field', async t => {
  const anonymousBytes = encodeRequest(sample)
  t.equal(anonymousBytes[0], 1)
  // Encoded as user id, permission code, token id and, for an access token, epoch.
  for (const [caller, encodedPrincipal] of [
    [signedIn(), [7, 3, 'jti', 3]],
    [{ kind: 'api', userId: 7, permission: 'read', apiTokenId: 12 }, [7, 0, 12]],
  ] as const) {
    const bytes = encodeRequest({ ...sample, principal: caller as Principal })
    t.equal(bytes[0], 2)
    const fields = unpackWithFormat(2, bytes, 'A request') as unknown[]
    t.strictSame(fields.at(-1), encodedPrincipal)
    t.strictSame(fields.slice(0, -1), unpackWithFormat(1, anonymousBytes, 'A request'))
  }
})

t.test('a request that other nodes could not decode is refused before it is logged', async t => {
  const user = { type: 'user.create', username: 'a', email: 'b', theme: 'dark', passwordHash: 'h' }
  const update = (set: object) => ({ type: 'user.update', id: 1, ifRevision: null, set })
  const key = { type: 'signing-key.rotate', id: 'k', secret: 's', keepMs: 1 }
  const wrong: [string, object][] = [
    ['an unknown role', { command: { ...user, role: 'root' } }],
    ['no role', { command: user }],
    ['an unknown role in an update', { command: update({ role: 'root' }) }],
    ['a number as isActive', { command: update({ isActive: 1 }) }],
    ['a null hash', { command: update({ passwordHash: null }) }],
    ['a read-only field', { command: update({ epoch: 1 }) }],
    ['a flag that is text', { command: { ...key, onlyFirst: 'yes' } }],
    ['a key without its secret', { command: { ...key, secret: undefined, onlyFirst: true } }],
    ['an unknown permission', { principal: signedIn({ permission: 'all' }) }],
    ['an epoch that is a fraction', { principal: signedIn({ epoch: 0.5 }) }],
    ['an access token without its id', { principal: signedIn({ tokenId: undefined }) }],
    [
      'an API token without its id',
      { principal: { kind: 'api', userId: 1, permission: 'read', apiTokenId: null } },
    ],
  ]
  for (const [what, set] of wrong)
    t.throws(() => encodeRequest({ ...sample, ...set } as Request), Error, what)
})

t.test('a corrupt principal throws a readable error', async t => {
  const request = { ...sample, principal: signedIn() as Principal }
  const fields = unpackWithFormat(2, encodeRequest(request), 'A request') as unknown[]
  for (const encodedPrincipal of [
    [],
    [7, 3],
    [7, 9, 'jti', 3],
    [7, 3, 'jti'],
    [7, 3, 12, 0],
    'jti',
    5,
  ]) {
    const bytes = packWithFormat(2, [...fields.slice(0, -1), encodedPrincipal])
    t.throws(() => decodeRequest(bytes), /\.$/, JSON.stringify(encodedPrincipal))
  }
})
