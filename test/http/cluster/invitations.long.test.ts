// Inviting and joining over HTTP: who may, what a newcomer gets, and that a refusal leaves the log alone. The newcomer's
// Raft port is a socket of the test on loopback.
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import { loadConfig } from '../../../src/config/index.js'
import { COMMAND_VERSION, INVITATION_TTL_MS } from '../../../src/ledger/index.js'
import {
  decodeJoinToken,
  fingerprintOf,
  type JoinToken,
  makeAuthority,
} from '../../../src/lib/index.js'
import { admissionOf } from '../../../src/node/cluster/admission.js'
import { NodeSecrets } from '../../../src/node/secrets/node-secrets.js'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness, leaderlessFollower } from '../harness.js'
import { startOffice } from '../subnet/office.js'

const INVITATIONS = '/api/v1/cluster/invitations'
const NONCE = 'a nonce of the newcomer'
const GREETING = `${createHash('sha256').update(NONCE).digest('hex')}\n`
const CLUSTER_SECRET = 'the secret of this cluster'
const authority = await makeAuthority()

const directory = mkdtempSync(join(tmpdir(), 'ipam-invitations-'))
t.teardown(() => rmSync(directory, { recursive: true }))
function file(name: string, text: string): string {
  writeFileSync(join(directory, name), text)
  return join(directory, name)
}
const { config } = loadConfig({
  file: null,
  environment: {},
  flags: {
    secret_file: file('secret', CLUSTER_SECRET),
    'tls.ca_cert': file('ca.pem', authority.cert),
    'tls.ca_key': file('ca.key', authority.key),
    'history.retention': '30d',
  },
})

/** A sole voter with the CA's key, on which /api/v1 is open. */
async function start(t: Test, mode: Harness['mode'] = 'cluster') {
  const harness = new Harness(await openGateway(t))
  harness.mode = mode
  harness.admission = admissionOf(config, NodeSecrets.open(config, console)).admission ?? null
  harness.raftStatus = {
    ...leaderlessFollower,
    membership: { ...leaderlessFollower.membership, voters: [1] },
  }
  const office = await startOffice(t, {}, harness)
  const admin = await office.token('admin')
  const asAdmin = (method: string, path: string, body?: object, headers = {}) =>
    office.callWithToken(admin, method, path, body, headers)
  const invite = async (body = {}) => {
    const { tokens, invitations } = (await asAdmin('POST', INVITATIONS, body)).json
    return { id: invitations[0].id as string, ...(decodeJoinToken(tokens[0]) as JoinToken) }
  }
  const joinWith = ({ secret }: { secret: Buffer }, set: object = {}) =>
    harness.call('POST', '/api/v1/cluster/join', {
      secret: secret.toString('base64url'),
      nonce: NONCE,
      addr: '127.0.0.1:2',
      api_addr: '127.0.0.1:3',
      version: '1.0.0',
      command_version: COMMAND_VERSION,
      time_ms: harness.gateway.timeMs,
      ...set,
    })
  return { harness, office, admin, asAdmin, invite, joinWith }
}

async function raftPort(t: Test, greeting: string) {
  const port = { addr: '', connections: 0, close: () => once(server.close(), 'close') }
  const server = createServer(socket => {
    port.connections += 1
    socket.on('error', () => {}).end(greeting)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => void server.close())
  port.addr = `127.0.0.1:${(server.address() as AddressInfo).port}`
  return port
}

t.test('a newcomer is checked by a dry run, and then gets its id and the credentials', async t => {
  const { harness, asAdmin, invite, joinWith } = await start(t)
  const invitation = await invite()
  t.strictSame(invitation.addresses, ['a:2'])
  t.same(invitation.caFingerprint, fingerprintOf(authority.cert))
  const port = await raftPort(t, GREETING)
  const { addr } = port
  const checked = await joinWith(invitation, { addr, dry_run: true })
  t.has(checked.json, {
    node_id: null,
    expected_node_id: 2,
    credentials: null,
    stays_learner: true,
  })
  t.strictSame(checked.json.members, [{ node_id: 1, addr: 'a:1', api_addr: 'a:2' }])
  t.has(checked.json.options, { 'history.retention': '30d', cluster_id: null })
  t.has((await asAdmin('GET', INVITATIONS)).json, [{ state: 'open', created_by: 'admin' }])

  const joined = await joinWith(invitation, { addr })
  t.has(joined.json, {
    node_id: 2,
    has_connected: false,
    credentials: { secret: CLUSTER_SECRET, ca_cert: authority.cert, ca_key: authority.key },
  })
  t.equal(joined.headers.get('cache-control'), 'no-store')
  t.equal((await joinWith(invitation, { addr })).text, joined.text, 'it may ask again')
  harness.gateway.apply({ type: 'member.update', nodeId: 2, set: { dataUuid: 'd-2' } })
  const again = await joinWith(invitation, { addr, dry_run: true })
  t.has(again.json, { node_id: 2, has_connected: true, credentials: null })
  t.equal(port.connections, 1, 'by now its node may have the port')
  t.has((await asAdmin('GET', INVITATIONS)).json, [{ state: 'used', node_id: 2 }])

  const second = await invite()
  t.strictSame(second.addresses, ['a:2', '127.0.0.1:3'])
  t.has((await joinWith(second)).json, { node_id: 3, stays_learner: false })
  t.strictSame((await invite({ replace: 2 })).addresses, ['a:2'])

  const audit = (await asAdmin('GET', '/api/v1/audit')).text
  t.match(audit, `Made invitation ${invitation.id} for a new node`)
  t.match(audit, `Let node 2 join with invitation ${invitation.id}`)
  const kept = JSON.stringify([audit, harness.gateway.submitsAsked, harness.logged])
  const { secret } = invitation
  const keyLine = authority.key.split('\n')[1] as string
  for (const text of [
    secret.toString('base64url'),
    secret.toString('hex'),
    NONCE,
    CLUSTER_SECRET,
    keyLine,
  ])
    t.notOk(kept.includes(text))
})

t.test('a newcomer that does not fit is told the cure, and uses up nothing', async t => {
  const { harness, invite, joinWith } = await start(t)
  const invitation = await invite()
  const other = await raftPort(t, 'SSH-2.0\n')
  const closed = await raftPort(t, '')
  await closed.close()
  const submits = harness.gateway.submitsAsked.length
  const { timeMs } = harness.gateway
  const cases: readonly (readonly [object, string, RegExp])[] = [
    [{ command_version: COMMAND_VERSION - 1 }, 'join-version', /older .* Install/],
    [{ command_version: COMMAND_VERSION + 1, a_new_field: 1 }, 'join-version', /newer .* upgrade/],
    [{ time_ms: timeMs + 86_400_000 }, 'join-clock', /ahead of that of node 1.*timedatectl/],
    [{ time_ms: timeMs - 86_400_000 }, 'join-clock', /behind/],
    [{ addr: closed.addr, dry_run: true }, 'join-unreachable', /is refused. Open that port/],
    [{ addr: other.addr, dry_run: true }, 'join-unreachable', /something else answers/],
    [{ addr: 'a:1' }, 'member-address-taken', /--replace 1/],
    [{ addr: '0.0.0.0:5001' }, 'invalid', /other machines reach/],
    [{ api_addr: 'node2' }, 'invalid', /host:port/],
    [{ secret: 'x', addr: other.addr, dry_run: true }, 'invitation-unknown', /cluster invite/],
  ]
  for (const [set, reason, error] of cases)
    t.match((await joinWith(invitation, set)).json, { reason, error }, JSON.stringify(set))
  t.equal(other.connections, 1, 'without an invitation, the node connects nowhere')
  const pasted = await joinWith(invitation, { secret: 'hush'.repeat(50) })
  t.equal(pasted.status, 400)
  t.notMatch(pasted.text, 'hush')
  t.equal(harness.gateway.submitsAsked.length, submits)
  t.equal((await joinWith(invitation)).json.node_id, 2)
})

t.test('the status says why an invitee has no vote', async t => {
  const { harness, asAdmin, invite, joinWith } = await start(t)
  await joinWith(await invite())
  harness.gateway.view = { ...harness.gateway.view, voters: [1], learners: [2] }
  harness.raftStatus = { ...harness.raftStatus, leaderId: 1 }
  const held = async () => (await asAdmin('GET', '/api/v1/cluster/status')).json.members[1].held
  t.match(await held(), /has not connected yet/)
  harness.gateway.apply({ type: 'member.update', nodeId: 2, set: { dataUuid: 'd-2' } })
  t.match(await held(), /once a third node is ready/)
  await joinWith(await invite(), { addr: '127.0.0.1:4' })
  t.match(await held(), /once node 3 runs/)
  harness.gateway.apply({ type: 'member.update', nodeId: 3, set: { dataUuid: 'd-3' } })
  t.equal(await held(), null)
})

t.test('of two machines with one token, one gets in', async t => {
  const { invite, joinWith } = await start(t)
  const invitation = await invite()
  const answers = await Promise.all(
    [4, 5].map(port => joinWith(invitation, { nonce: NONCE + port, addr: `127.0.0.1:${port}` })),
  )
  t.strictSame(answers.map(({ status }) => status).sort(), [200, 410])
  t.match(answers.find(({ status }) => status === 410)?.json.error, /already used, by node 2/)
})

t.test('a revoked or expired invitation is refused as such', async t => {
  const { harness, office, asAdmin, invite, joinWith } = await start(t)
  const [revoked, late] = [await invite(), await invite()]
  const revoke = () =>
    asAdmin('DELETE', `${INVITATIONS}/${revoked.id}`, undefined, { 'idempotency-key': 'k' })
  t.equal((await revoke()).status, 204)
  t.ok((await revoke()).headers.has('ipam-original-revision'))
  t.has(await joinWith(revoked), { status: 410, json: { reason: 'invitation-revoked' } })
  t.equal((await asAdmin('DELETE', `${INVITATIONS}/inv_00000000`)).status, 404)
  const byToken = await asAdmin('DELETE', `${INVITATIONS}/ipamjoin1_hush`)
  t.equal(byToken.status, 404)
  t.notMatch(byToken.text, 'hush')
  harness.gateway.timeMs += INVITATION_TTL_MS
  t.has(await joinWith(late), { status: 410, json: { reason: 'invitation-expired' } })
  const listed = await office.callWithToken(await office.token('admin'), 'GET', INVITATIONS)
  t.has(listed.json, [{ state: 'revoked' }, { state: 'expired' }])
})

t.test("only an admin's own sign-in or token invites, also on an open node", async t => {
  const { harness, office, admin, asAdmin } = await start(t)
  const tokenOf = async (body: object) => (await asAdmin('POST', '/api/v1/tokens', body)).json.token
  const statusAs = async (token: string) =>
    (await office.callWithToken(token, 'POST', INVITATIONS)).status
  t.equal((await harness.call('POST', INVITATIONS)).status, 401)
  t.equal((await harness.call('GET', INVITATIONS)).status, 401)
  t.equal(await statusAs(await office.token('manager')), 403)
  t.equal(await statusAs(await tokenOf({ level: 'manage' })), 403)
  harness.gateway.apply({ type: 'service-account.create', username: 'robot', role: 'admin' })
  const robot = await office.callWithToken(await tokenOf({ user: 'robot' }), 'POST', INVITATIONS)
  t.has(robot, { status: 403, json: { reason: 'person-needed' } })
  t.equal(await statusAs(admin), 201)
  t.equal(await statusAs(await tokenOf({})), 201, 'as ipam login saves one')
})

t.test('an invitation does not outlive the right of its maker', async t => {
  const { harness, office, asAdmin, joinWith } = await start(t)
  const { gateway } = harness
  const losses: { readonly [name: string]: (id: number, tokenId: string) => unknown } = {
    demoted: id =>
      gateway.apply({ type: 'user.update', id, ifRevision: null, set: { role: 'manager' } }),
    disabled: id =>
      gateway.apply({ type: 'user.update', id, ifRevision: null, set: { isActive: false } }),
    reinstated: id => {
      gateway.timeMs += 1
      for (const isActive of [false, true])
        gateway.apply({ type: 'user.update', id, ifRevision: null, set: { isActive } })
    },
    deleted: id => gateway.apply({ type: 'user.delete', id, ifRevision: null }),
    robbed: (_, tokenId) => asAdmin('DELETE', `/api/v1/tokens/${tokenId}`),
  }
  for (const [index, [name, lose]] of Object.entries(losses).entries()) {
    const { id } = await office.addUser(name, 'admin')
    const session = await office.token(name)
    const { token, token_id } = await office.createPermanentToken(session)
    const made = await office.callWithToken(
      name === 'robbed' ? token : session,
      'POST',
      INVITATIONS,
      { count: 2 },
    )
    const [used, open] = made.json.tokens.map(decodeJoinToken)
    const addr = `127.0.0.1:${index + 4}`
    t.equal((await joinWith(used, { addr })).status, 200, name)
    await lose(id, token_id)
    t.equal((await joinWith(used, { addr })).json.reason, 'invitation-revoked', name)
    t.equal((await joinWith(open)).json.reason, 'invitation-revoked', name)
    t.equal((await asAdmin('GET', INVITATIONS)).json.at(-1).state, 'revoked', name)
  }
})

t.test('a retry with the same Idempotency-Key makes no more, and shows no token', async t => {
  const { asAdmin } = await start(t)
  const send = () => asAdmin('POST', INVITATIONS, { count: 2 }, { 'idempotency-key': 'k' })
  t.equal(new Set((await send()).json.tokens).size, 2)
  t.has(await send(), { status: 409, json: { reason: 'token-shown-before' } })
  t.equal((await asAdmin('GET', INVITATIONS)).json.length, 2)
})

t.test("a node without the CA's key invites nobody", async t => {
  const office = await startOffice(t)
  t.match(await office.callWithToken(await office.token('admin'), 'POST', INVITATIONS), {
    status: 409,
    json: { reason: 'no-ca-key', error: /ipam cluster init/ },
  })
})

t.test('nor does one that has the key and no Raft port', async t => {
  const { asAdmin } = await start(t, 'standalone')
  t.match((await asAdmin('POST', INVITATIONS)).json, {
    reason: 'not-in-cluster-mode',
    error: /ipam cluster init/,
  })
})

t.test('an invited non-voter has joined once it has caught up, and is no third voter', async t => {
  const { harness, asAdmin, invite, joinWith } = await start(t)
  const { gateway } = harness
  const invitation = await invite({ voting: false })
  const waiting = { voting: false, has_vote: false, stays_learner: false, complete: false }
  t.has((await joinWith(invitation)).json, waiting)
  gateway.apply({ type: 'member.update', nodeId: 2, set: { dataUuid: 'd-2' } })
  for (const [match, complete] of [
    [0, false],
    [10, false],
    [4_990, true],
  ] as const) {
    const progress = [{ nodeId: 2, state: 'replicate', match, active: true }] as const
    gateway.view = { ...gateway.view, lastIndex: 5_000, progress }
    t.has((await joinWith(invitation, { dry_run: true })).json, { ...waiting, complete })
  }

  const voter = await joinWith(await invite(), { addr: '127.0.0.1:4' })
  t.has(voter.json, {
    voting: true,
    stays_learner: true,
    members: [{ node_id: 1 }, { node_id: 2 }],
  })
  const branch = await joinWith(await invite({ voting: false }), { addr: '127.0.0.1:5' })
  t.equal(branch.json.members.length, 1, 'it need not reach the other non-voter')
  await invite({ replace: 2, voting: true })
  t.has((await joinWith(await invite({ replace: 2 }))).json, { ...waiting, replaces: 2 })
  const listed: { voting: boolean }[] = (await asAdmin('GET', INVITATIONS)).json
  t.strictSame(
    listed.map(({ voting }) => voting),
    [false, true, false, true, false],
  )
})
