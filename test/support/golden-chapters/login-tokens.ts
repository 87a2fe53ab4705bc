// Golden log commands for the tokens of `ipam login`, which end with their user's sessions (command version 21).
import type { Command } from '../../../src/ledger/index.js'
import { HOUR_MS } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

type EarlierLogins = { readonly userId: number; readonly stale: number; readonly current: number }

const LOGIN = { description: 'ipam login on laptop', ttlMs: HOUR_MS }

function createToken(userId: number, hash: string, set: object): Command {
  const facts = { description: null, hint: 'ipam_abcd', addresses: [], ttlMs: null }
  return { type: 'api-token.create', userId, hash, ...facts, ...set }
}

function newPassword(id: number, passwordHash: string): Command {
  return { type: 'user.update', id, ifRevision: null, set: { passwordHash } }
}

function anyWrite(id: number): Command {
  return { type: 'user.update', id, ifRevision: null, set: { theme: 'dark' } }
}

function withToken(userId: number, apiTokenId: number) {
  return { principal: { kind: 'api', apiTokenId, userId, permission: 'allocate' } } as const
}

/** Runs before version 21, where a new password ends no token. */
export function earlierLoginTokens(script: GoldenScript): EarlierLogins {
  const account = { username: 'lotte', email: 'lotte@example.net', passwordHash: 'first' }
  const userId = script.runAndGetId({
    type: 'user.create',
    ...account,
    role: 'manager',
    theme: 'light',
  })
  const stale = script.runAndGetId(createToken(userId, 'stale login', LOGIN))
  script.run(newPassword(userId, 'second'))
  script.run(anyWrite(userId), withToken(userId, stale))
  const current = script.runAndGetId(createToken(userId, 'current login', LOGIN))
  return { userId, stale, current }
}

export function loginTokens(script: GoldenScript, { userId, stale, current }: EarlierLogins): void {
  script.expectRefusal('not-signed-in', anyWrite(userId), withToken(userId, stale))
  script.run(anyWrite(userId), withToken(userId, current))
  const declared = script.runAndGetId(createToken(userId, 'declared login', { isLogin: true }))
  const undeclared = script.runAndGetId(createToken(userId, 'undeclared login', LOGIN))
  const ordinary = script.runAndGetId(createToken(userId, 'no login', {}))
  script.run(newPassword(userId, 'third'))
  for (const id of [current, declared, undeclared])
    script.expectRefusal('not-signed-in', anyWrite(userId), withToken(userId, id))
  script.run(anyWrite(userId), withToken(userId, ordinary))
}
