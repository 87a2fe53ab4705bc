// `/api/v1/watch?security=true` adds sign-ins and changes to users, tokens, teams and grants, for admins only.
import { once } from 'node:events'
import type { Test } from 'tap'
import { WebSocket } from 'ws'
import { Client } from '../../../src/client/index.js'
import { watchEvent } from '../../../src/http/index.js'
import { admit } from '../../../src/service/access/provider-sign-in.js'
import { Access } from '../../../src/service/access.js'
import { t } from '../../support/tap.js'
import { PASSWORD, startOffice } from '../subnet/office.js'

const WATCH = '/api/v1/watch?security=true'
const MISTYPED = 'correct horse batteyr'
const NEW_PASSWORD = 'another long passphrase'
const LAST_CIDR = '10.99.0.0/24'

async function start(t: Test, auth: 'open' | 'required' = 'required') {
  const office = await startOffice(t, { auth })
  const { harness } = office
  const token = await office.token('admin')
  /** A request that must succeed. */
  const admin = async (method: string, path: string, body?: unknown) => {
    const { status, json, text } = await office.callWithToken(token, method, path, body)
    if (status >= 300) throw new Error(`${method} ${path}: ${text}`)
    return json
  }
  /** The events up to the creation of LAST_CIDR. */
  const read = async (query: { from?: number; after?: string; security?: boolean }) => {
    const client = new Client({ servers: [harness.url], token })
    const request = { method: 'GET', path: '/api/v1/watch', query } as const
    let text = ''
    for await (const chunk of (await client.open(request, AbortSignal.timeout(20_000))).body) {
      text += Buffer.from(chunk).toString()
      if (text.includes(LAST_CIDR) && text.endsWith('\n\n')) break
    }
    return [...text.matchAll(/^data: (.*)$/gm)].map(([, json = '']) => JSON.parse(json))
  }
  const finish = () => admin('POST', '/api/v1/networks', { cidr: LAST_CIDR })
  const from = harness.gateway.store.appliedIndex() + 1
  return { office, harness, token, admin, read, finish, from }
}

t.test('security events come in order with the other changes, and hold no secret', async t => {
  const { office, harness, token, admin, read, finish, from } = await start(t)
  const { reads } = harness.gateway.store
  const anna = { username: 'anna', email: 'anna@example.com', role: 'member', password: PASSWORD }
  const { id } = await admin('POST', '/api/users', anna)
  await office.login('anna', MISTYPED, { 'user-agent': 'probe' })
  await office.login(MISTYPED, PASSWORD)
  const session = await office.token('anna')
  const made = await admin('POST', '/api/v1/tokens', {})
  const secrets = [PASSWORD, MISTYPED, NEW_PASSWORD, token, session, made.token]
  for (const { hash, hint } of office.identities.apiTokensOf(1)) secrets.push(hash, hint)
  for (const { secret } of office.identities.signingKeys()) secrets.push(secret)
  secrets.push(office.user('anna').passwordHash)
  const change = { old_password: PASSWORD, new_password: NEW_PASSWORD }
  await office.callWithToken(session, 'PUT', '/api/auth/password', change)
  for (const { passwordHash } of office.identities.users()) secrets.push(passwordHash)
  await admin('DELETE', `/api/v1/tokens/${made.id}`)
  await admin('POST', '/api/v1/teams', { name: 'ops', users: ['anna'] })
  const scope = { cidr: '10.1.0.0/16' }
  await admin('POST', '/api/v1/grants', { team: 'ops', scope, level: 'view' })
  await admin('DELETE', '/api/v1/grants/grant-1')
  await admin('DELETE', `/api/users/${id}`)
  await finish()

  const events = await read({ from, security: true })
  t.strictSame(
    events.map(({ action, details }) => `${action}: ${details}`),
    [
      'user_created: Created user anna with the role member',
      'sign_in_failed: Failed sign-in as anna from 127.0.0.1',
      'sign_in_succeeded: Successful sign-in as anna from 127.0.0.1',
      'token_created: Created token pt_1 of user-1',
      'user_password_changed: Changed the password of user anna',
      'token_revoked: Revoked token pt_1 of user-1',
      'team_created: Created team ops',
      'grant_created: Created a grant of view on 10.1.0.0/16 in vrf-1 for team-1',
      'grant_deleted: Deleted a grant of view on 10.1.0.0/16 in vrf-1 for team-1',
      'team_updated: Updated team ops',
      'user_deleted: Deleted user anna',
      `network_created: Created network ${LAST_CIDR}`,
    ],
  )
  t.has(events[1], { resource: 'user-4', client_address: '127.0.0.1', user_agent: 'probe' })
  const all = await read({ from: 0, security: true })
  t.ok(all.some(({ action }) => action === 'signing_key_rotated'))
  const text = JSON.stringify([all, harness.logged])
  for (const secret of [...secrets, '$argon2', 'sealed']) t.notOk(text.includes(secret), secret)

  const { revision, n } = events.find(({ action }) => action === 'team_updated')
  const resumed = await read({ after: `${revision}.${n}`, security: true })
  t.strictSame(resumed, events.slice(-2), 'resumes within a revision')
  t.strictSame(await read({ from }), events.slice(-1), 'nothing is added without the option')
  const forWebhooks = reads.changesAfter({ revision: from, n: -1 }, 100).map(watchEvent)
  t.match(forWebhooks.filter(Boolean), { length: 1, 0: { action: 'network_created' } })
})

t.test('a lockout is announced, and later attempts reach the process log', async t => {
  const { office, harness, read, finish, from } = await start(t)
  const { lockAfter, windowMs } = harness.service.options.login
  for (let attempt = 0; attempt <= lockAfter; attempt++) {
    await office.login('reader', MISTYPED)
    harness.gateway.timeMs += windowMs
  }
  await office.login('nobody', MISTYPED)
  await finish()
  const failures = (await read({ from, security: true })).slice(0, -1)
  t.equal(failures.length, lockAfter)
  t.match(failures.at(-1).details, /the account is locked until 20/)
  const refusals = harness.logged.filter(({ message }) => message === 'sign-in refused')
  t.strictSame(
    refusals.slice(-3).map(({ fields }) => fields),
    [
      { client: '127.0.0.1', reason: 'invalid-credentials', username: 'reader' },
      { client: '127.0.0.1', reason: 'too-many-attempts', username: 'reader' },
      { client: '127.0.0.1', reason: 'invalid-credentials', username: null },
    ],
  )
})

t.test("a provider's user who is refused does not appear as signed in", async t => {
  const { harness, read, finish, from } = await start(t)
  const rules = {
    roleGroups: { admin: [], manager: ['network'], user: [] },
    defaultRole: null,
    passwordUsers: null,
    tokensTtlMs: 60_000,
  }
  const identity = { issuer: 'https://id.example.com', subject: '1' }
  const client = { address: '192.0.2.7', userAgent: null, onGone: () => () => undefined }
  const signIn = (groups: string[]) =>
    admit(
      new Access(harness.service, client, 1000),
      rules,
      { identity, username: 'ben', email: null, groups },
      '',
    )
  await signIn(['network'])
  await t.rejects(signIn([]))
  await finish()
  t.match(await read({ from, security: true }), [
    { action: 'user_created' },
    { action: 'sign_in_succeeded' },
    { action: 'sign_in_failed', client_address: '192.0.2.7', details: /no group gives/ },
  ])
})

for (const auth of ['required', 'open'] as const) {
  t.test(`only a full admin may watch security events (auth.core: ${auth})`, async t => {
    const { office, harness, admin } = await start(t, auth)
    await office.addUser('member', 'member')
    const scoped = await admin('POST', '/api/v1/tokens', { level: 'manage' })
    const sessions = await Promise.all(
      ['manager', 'reader', 'member'].map(name => office.token(name)),
    )
    for (const token of [scoped.token, ...sessions]) {
      const reply = await office.callWithToken(token, 'GET', WATCH)
      t.match(reply, { status: 403, text: /Only an admin may watch security events/ })
    }
    t.equal((await harness.call('GET', WATCH)).status, 401)
    const [error] = await once(new WebSocket(`ws://127.0.0.1:${harness.port}${WATCH}`), 'error')
    t.match(error.message, /401/)
  })

  t.test(`the stream ends with the role or the token (auth.core: ${auth})`, async t => {
    const { office, harness, admin } = await start(t, auth)
    const { id } = await office.addUser('second', 'admin')
    const permanent = await admin('POST', '/api/v1/tokens', {})
    const as = (token: string) => ({ headers: { authorization: `Bearer ${token}` } })
    const second = as(await office.token('second'))
    const demoted = await fetch(harness.url + WATCH, second)
    const revoked = await fetch(harness.url + WATCH, as(permanent.token))
    const socket = new WebSocket(`ws://127.0.0.1:${harness.port}${WATCH}`, second)
    await once(socket, 'open')
    const message = once(socket, 'message')
    await office.login('reader', MISTYPED)
    t.equal(JSON.parse(String(await message.then(([data]) => data))).action, 'sign_in_failed')
    const closed = once(socket, 'close')
    await admin('PUT', `/api/users/${id}/role`, { role: 'manager' })
    await admin('DELETE', `/api/v1/tokens/${permanent.id}`)
    await office.addUser('later', 'user')
    const texts = [await demoted.text(), await revoked.text()]
    t.match(texts, [/sign_in_failed.*event: end.*role-ended/s, /event: end.*signed-out/s])
    t.notMatch(texts.join(), /later/)
    t.equal((await closed)[0], 4403)
  })
}
