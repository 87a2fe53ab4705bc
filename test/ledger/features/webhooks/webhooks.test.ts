// Creating, updating and deleting webhooks. `seen` is a webhook's cursor in the history: a revision, and the number
// `n` of a change within it. n = 4095 is the highest, so it means the end of that revision.

import {
  type Command,
  commandVersionOf,
  lossOfWebhook,
  NO_OWNER,
  WEBHOOKS_MAX,
  WEBHOOKS_OF_CLUSTER_MAX,
  type WebhookWithoutSecret,
  webhookEvents,
} from '../../../../src/ledger/index.js'
import {
  noCredentials,
  noWebhookOptions,
  pendingRow,
  webhookRow,
} from '../../../support/ledger-rows-webhooks.js'
import { t } from '../../../support/tap.js'
import { asUser, refusalOf } from '../../office.js'
import { worldOfUsers } from '../../users.js'
import { START_MS, type World } from '../../world.js'

const [ROOT, ANN, BEN] = [1, 2, 3]
const URL = 'https://hooks.example.com/ipam?key=1'

function create(set: Partial<Command<'webhook.create'>> = {}): Command<'webhook.create'> {
  return {
    type: 'webhook.create',
    url: URL,
    secret: 'whsec_abc',
    events: ['region.created', 'host.released'],
    description: null,
    ...set,
  }
}
const update = (id: number, set: Command<'webhook.update'>['set']): Command => ({
  ...{ type: 'webhook.update', id, set },
})
const remove = (id: number): Command => ({ type: 'webhook.delete', id })

function runForWebhook(world: World, userId: number, command: Command): WebhookWithoutSecret {
  const outcome = asUser(world, userId, command)
  if (!outcome.ok || outcome.result.type !== 'webhook') throw new Error(JSON.stringify(outcome))
  return outcome.result.webhook
}

t.test('a webhook starts at the current revision, and its secret is never returned', async t => {
  const world = worldOfUsers()
  const webhook = runForWebhook(world, ANN, create({ description: 'für “alle”' }))
  const { revision } = world
  const withoutSecret = {
    id: 1,
    userId: ANN,
    url: URL,
    events: ['region.created', 'host.released'],
    description: 'für “alle”',
    isActive: true,
    failures: 0,
    lastDeliveryMs: null,
    seen: { revision, n: 4095 },
    createdMs: START_MS,
    updatedMs: START_MS,
    revision,
    filter: null,
    narrowing: null,
    apiTokenId: null,
    ...noWebhookOptions,
  }
  t.strictSame(webhook, withoutSecret)
  t.strictSame(world.rows.webhooks.webhook(1), {
    ...withoutSecret,
    ...noCredentials,
    secret: 'whsec_abc',
  })
  t.match(world.lastChanges(), [
    {
      action: 'webhook.created',
      entity: 'webhook',
      entityId: 1,
      origin: { userId: ANN },
      before: null,
      after: { user_id: ANN, url: URL, events: withoutSecret.events, is_active: true, revision },
    },
  ])
  t.notMatch(JSON.stringify(world.lastChanges()), /whsec/)
})

t.test('an encrypted secret may be longer, and needs command version 6', async t => {
  const world = worldOfUsers()
  const secret = `sealed.1.${'x'.repeat(900)}`
  runForWebhook(world, ANN, create({ secret }))
  t.equal(world.rows.webhooks.webhook(1)?.secret, secret)
  t.equal(commandVersionOf(create({ secret })), 6)
})

t.test('a URL is http or https, with a host and no password', async t => {
  const world = worldOfUsers()
  for (const url of [
    'http://h',
    'HTTPS://H:8443/a/b?c=d#e',
    'http://[2001:db8::1]:8080/',
    'http://10.0.0.1/@x',
    `http://h/${'ü'.repeat(491)}`,
  ])
    t.equal(runForWebhook(world, ANN, create({ url })).url, url)
  for (const url of [
    '',
    'h',
    'ftp://h/',
    'http:/h',
    'http://',
    'http:///path',
    'http://?a',
    ' http://h',
    'http://h/a b',
    'http://h/a\tb',
    'http://h/a\u00a0b',
    'http://h/\u0000',
    'http://h/\ud800',
    'http://user@h/',
    'http://user:pw@h/',
    'http://h\\@evil/',
    `http://h/${'x'.repeat(492)}`,
  ]) {
    const refusal = refusalOf(asUser(world, ANN, create({ url })))
    t.match(refusal, { code: 'invalid', field: 'webhook_url' }, JSON.stringify(url))
    t.notMatch(JSON.stringify(refusal), /pw/, 'the refusal does not echo the password')
  }
})

t.test('other invalid fields are refused with the field name', async t => {
  const world = worldOfUsers()
  for (const [set, field] of [
    [{ events: [] }, 'events'],
    [{ events: ['host.renamed'] }, 'events'],
    [{ events: ['host.released', 'host.released'] }, 'events'],
    [{ events: [...webhookEvents, ...webhookEvents.slice(0, 3)] }, 'events'],
    [{ description: 'x'.repeat(501) }, 'description'],
    [{ secret: '' }, 'secret_key'],
    [{ secret: 'x'.repeat(201) }, 'secret_key'],
    [{ secret: `sealed.1.${'x'.repeat(1200)}` }, 'secret_key'],
    [{ secret: 'a\nb' }, 'secret_key'],
  ] as [Partial<Command<'webhook.create'>>, string][]) {
    const refusal = refusalOf(asUser(world, ANN, create(set)))
    t.match(refusal, { code: 'invalid', field }, JSON.stringify(set))
    if (field === 'secret_key') t.match(refusal, { value: '(secret)' })
  }
  t.equal(runForWebhook(world, ANN, create({ events: webhookEvents })).events.length, 8)
})

t.test('webhook commands need a signed-in user', async t => {
  const world = worldOfUsers()
  runForWebhook(world, ANN, create())
  for (const command of [create(), update(1, { isActive: false }), remove(1)])
    t.strictSame(world.refusal(command), { code: 'not-signed-in' })
})

t.test("another user's webhook is not found, except by an admin", async t => {
  const world = worldOfUsers()
  runForWebhook(world, ANN, create())
  const notFound = (id: number) => ({ code: 'personal-not-found', noun: 'webhook', id })
  for (const command of [update(1, { description: 'x' }), remove(1)])
    t.strictSame(refusalOf(asUser(world, BEN, command)), notFound(1))
  t.strictSame(refusalOf(asUser(world, ROOT, remove(9))), notFound(9))
  t.equal(
    runForWebhook(world, ROOT, update(1, { description: 'x' })).userId,
    ANN,
    'the owner stays the same',
  )
  t.match(asUser(world, ROOT, remove(1)), { ok: true })
  t.match(world.lastChanges(), [{ action: 'webhook.deleted', after: null }])
  t.equal(world.rows.webhooks.webhook(1), null)
})

t.test('an update changes only the given fields, and is validated', async t => {
  const world = worldOfUsers()
  runForWebhook(world, ANN, create())
  const seen = world.rows.webhooks.webhook(1)?.seen
  world.timeMs += 5
  const changed = runForWebhook(
    world,
    ANN,
    update(1, { url: 'http://other/', events: ['host.updated'] }),
  )
  t.match(changed, { url: 'http://other/', events: ['host.updated'], description: null, seen })
  t.match(changed, { updatedMs: START_MS + 5, createdMs: START_MS, revision: world.revision })
  t.equal(world.rows.webhooks.webhook(1)?.secret, 'whsec_abc')
  t.match(world.lastChanges(), [
    { action: 'webhook.updated', before: { url: URL }, after: { url: 'http://other/' } },
  ])
  for (const set of [{ url: 'x' }, { events: [] }, { description: 'x'.repeat(501) }])
    t.match(refusalOf(asUser(world, ANN, update(1, set))), { code: 'invalid' })
})

t.test('disabling drops pending deliveries; enabling resets failures and the cursor', async t => {
  const world = worldOfUsers()
  runForWebhook(world, ANN, create())
  const { webhooks } = world.rows
  const stored = webhooks.webhook(1)
  if (stored === null) throw new Error('there is none')
  webhooks.saveWebhook({ ...stored, failures: 9 })
  webhooks.savePendingDelivery(pendingRow(1, 2))
  t.equal(runForWebhook(world, ANN, update(1, { isActive: true })).failures, 9, 'already enabled')
  t.equal(webhooks.pendingCount(1), 1)
  t.match(runForWebhook(world, ANN, update(1, { isActive: false })), {
    isActive: false,
    failures: 9,
  })
  t.equal(webhooks.pendingCount(1), 0)
  world.result({ type: 'vrf.create', name: 'lab', description: null })
  const enabled = runForWebhook(world, ANN, update(1, { isActive: true }))
  t.match(enabled, { isActive: true, failures: 0, seen: { revision: world.revision, n: 4095 } })
})

t.test('deleting a webhook deletes its pending deliveries', async t => {
  const world = worldOfUsers()
  runForWebhook(world, ANN, create())
  world.rows.webhooks.savePendingDelivery(pendingRow(1, 2))
  asUser(world, ANN, remove(1))
  t.equal(world.rows.webhooks.pendingCount(1), 0)
})

t.test('the number of webhooks is limited per user and per cluster', async t => {
  const world = worldOfUsers()
  for (let n = 0; n < WEBHOOKS_MAX; n += 1) runForWebhook(world, ANN, create())
  const tooMany = (max: number) => ({ code: 'too-many-personal', noun: 'webhooks', max })
  t.strictSame(refusalOf(asUser(world, ANN, create())), tooMany(WEBHOOKS_MAX))
  runForWebhook(world, BEN, create())
  const { webhooks } = world.rows
  for (let n = webhooks.webhookCount(null); n < WEBHOOKS_OF_CLUSTER_MAX; n += 1)
    webhooks.saveWebhook(webhookRow({ id: 1000 + n, userId: 1000 + n }))
  t.strictSame(refusalOf(asUser(world, BEN, create())), tooMany(WEBHOOKS_OF_CLUSTER_MAX))
  asUser(world, ANN, remove(1))
  t.equal(runForWebhook(world, BEN, create()).userId, BEN)
})

const filter = { actions: ['allocation.*'], vrfId: 1, cidr: '10.0.0.0/8' }

t.test('a webhook has events or a filter, and keeps its kind', async t => {
  const world = worldOfUsers()
  runForWebhook(world, ANN, create())
  runForWebhook(world, ANN, create({ events: [], filter }))
  t.equal(commandVersionOf(create({ events: [], filter })), 10)
  t.equal(commandVersionOf(update(2, { filter: {} })), 10)
  for (const [command, refusal] of [
    [create({ filter }), { code: 'invalid', field: 'events' }],
    [update(1, { filter }), { code: 'invalid', field: 'filter' }],
    [update(2, { events: ['host.updated'] }), { code: 'invalid', field: 'events' }],
    [update(2, { filter: { cidr: '10.0.0.0' } }), { code: 'invalid', field: 'cidr' }],
    [update(2, { filter: { vrfId: 9 } }), { code: 'vrf-not-found' }],
  ] as const)
    t.has(asUser(world, ANN, command), { refusal }, JSON.stringify(command))
  const edited = runForWebhook(world, ANN, update(2, { filter: { vrfId: null } }))
  t.strictSame(edited.filter, { ...filter, vrfId: null })
})

t.test('without signing in, only a webhook that has no owner can be changed', async t => {
  const world = worldOfUsers()
  runForWebhook(world, ANN, create({ events: [], filter }))
  t.has(world.result(create({ events: [], filter })), { webhook: { id: 2, userId: NO_OWNER } })
  t.has(world.apply(world.request(remove(1))), { refusal: { code: 'not-signed-in' } })
  t.has(asUser(world, ANN, remove(2)), { refusal: { code: 'personal-not-found' } })
  t.has(world.result(update(2, { isActive: false })), { webhook: { isActive: false } })
  t.ok(asUser(world, ROOT, remove(2)).ok)
})

t.test('a webhook for alerts stops when its owner is no longer an admin', async t => {
  const world = worldOfUsers()
  const setRole = (role: 'admin' | 'manager') =>
    world.result({ type: 'user.update', id: ANN, ifRevision: null, set: { role } })
  setRole('admin')
  const filter = { actions: ['alert.*'], vrfId: null, cidr: null }
  const webhook = runForWebhook(world, ANN, create({ events: [], filter }))
  const now = { timeMs: START_MS, isOpen: false }
  t.equal(lossOfWebhook(world.ledger.identities(), webhook, now), null)
  setRole('manager')
  t.equal(lossOfWebhook(world.ledger.identities(), webhook, now), 'right-lost')
})

t.test('an edit that names an older revision is refused', async t => {
  const world = worldOfUsers()
  const { revision: ifRevision } = runForWebhook(world, ANN, create())
  const edit = (description: string) => ({ ...update(1, { description }), ifRevision }) as Command
  t.equal(runForWebhook(world, ANN, edit('first')).description, 'first')
  t.has(asUser(world, ANN, edit('second')), { refusal: { code: 'revision-mismatch' } })
})

t.test('the webhooks of a user are deleted with her, and the warning names them', async t => {
  const world = worldOfUsers()
  runForWebhook(world, ANN, create())
  runForWebhook(world, ROOT, create())
  const outcome = asUser(world, ROOT, { type: 'user.delete', id: ANN, ifRevision: null })
  t.has(outcome, { warnings: [{ code: 'webhooks-deleted', count: 1, urls: URL }] })
  t.equal(world.rows.webhooks.webhook(1), null)
  t.equal(world.rows.webhooks.webhook(2)?.userId, ROOT)
})
