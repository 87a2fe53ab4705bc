// Watches, webhooks and imports of a confined caller: each is checked again as it goes on.
import { once } from 'node:events'
import { setTimeout as wait } from 'node:timers/promises'
import { WebSocket } from 'ws'
import { webhookAccess } from '../../../src/effects/index.js'
import { t } from '../../support/tap.js'
import { OWN, startPlan } from './confined-history-world.js'

const url = 'http://127.0.0.1:9/hook'

// Imports are slow on a busy machine.
t.setTimeout(120_000)

t.test('a watch stops delivering when a grant ends, and ends with the last', async t => {
  const { harness, tokens, allocate, own, other, grant, revoke } = await startPlan(t)
  const revokeOther = await grant('10.1.3.0/24', 'view')
  const options = { headers: { authorization: `Bearer ${tokens.anna}` } }
  const stream = await fetch(`${harness.url}/api/v1/watch`, options)
  const socket = new WebSocket(`ws://127.0.0.1:${harness.port}/api/v1/watch`, options)
  const messages: string[] = []
  socket.on('message', data => messages.push(String(data)))
  const closed = once(socket, 'close')
  await once(socket, 'open')
  const delivered = async (count: number) => {
    while (messages.length < count) await once(socket, 'message')
  }
  await allocate(other, '10.1.3.8', 'seen-1')
  await delivered(1)
  await revokeOther()
  await allocate(other, '10.1.3.9', 'secret')
  await allocate(own, '10.1.2.9', 'seen-2')
  await delivered(2)
  await revoke()
  await allocate(own, '10.1.2.10', 'secret')
  const text = await stream.text()
  t.match(text, /seen-1.*seen-2.*event: end.*grant-ended/s)
  t.equal((await closed)[0], 4403)
  t.equal(messages.length, 2)
  t.notMatch(text + messages.join(), /secret/)
  t.ok(harness.logged.some(({ message }) => message === 'a watch ended with its last grant'))
})

t.test("a webhook is sent what its maker's token may see at that moment", async t => {
  const { gateway, as, admin, anna, allocate, own, other, grant, revoke } = await startPlan(t)
  const scopes = [{ vrf: 'default', cidr: OWN }]
  const narrowed = as((await admin('POST', '/tokens', { scopes, level: 'manage' })).token)
  await admin('POST', '/webhooks', { url })
  t.equal((await narrowed('POST', '/webhooks', { url })).status, 201)
  t.equal((await anna('POST', '/webhooks', { url })).status, 201)
  t.match((await narrowed('GET', '/webhooks')).json, { length: 1, 0: { id: 'webhook-2' } })
  t.equal((await narrowed('GET', '/webhooks/webhook-1')).status, 404)
  const { reads } = gateway.store
  const { mayReceive, changeSeenBy } = webhookAccess(() => reads, {
    isOpen: false,
    timeMs: () => 0,
  })
  const receivers = async (networkId: string, ip: string) => {
    await allocate(networkId, ip, 'new')
    const [change] = reads.changesBefore(null, 1)
    const all = reads.webhooks.allWebhooks()
    return all
      .filter(hook => change && mayReceive(hook) && changeSeenBy(hook, change))
      .map(({ id }) => id)
  }
  t.strictSame(await receivers(own, '10.1.2.9'), [1, 2, 3])
  t.strictSame(await receivers(other, '10.1.3.9'), [1])
  await revoke()
  await grant(OWN, 'allocate')
  t.equal((await anna('POST', '/webhooks/webhook-3/test')).status, 403)
  t.strictSame(await receivers(own, '10.1.2.10'), [1, 2], 'a webhook needs manage')
})

t.test('an import is planned against the scope, and names nothing hidden', async t => {
  const { as, admin, anna, tokens, upload, runImports, grant } = await startPlan(t)
  await grant('10.1.9.0/24')
  const file = 'IP address,Hostname\n10.1.2.50/24,a\n10.1.3.1/24,b\n10.1.3.77/24,c\n10.1.9.1/24,d\n'
  const { id } = await upload(tokens.anna, file)
  const rows = () => anna('GET', `/imports/${id}/rows`)
  const results = Object.fromEntries(
    (await rows()).json.map((row: Record<string, string>) => [row.value, row.result]),
  )
  t.has(results, { '10.1.2.50': 'add', '10.1.3.1': 'refused', '10.1.3.77': 'refused' })
  runImports()
  t.equal((await anna('POST', `/imports/${id}/apply`)).status, 202)
  while ((await anna('GET', `/imports/${id}`)).json.state === 'applying') await wait(5)
  t.notMatch((await rows()).text, /secret|10\.1\.0\.0|alloc-|net-1\b/)
  t.equal((await anna('GET', '/addresses')).json.total, 4)
  const scopes = [{ vrf: 'default', cidr: OWN }]
  const { token } = await admin('POST', '/tokens', { scopes, level: 'manage' })
  await upload(tokens.admin, file)
  const own = await upload(token, file)
  t.match((await as(token)('GET', '/imports')).json, { length: 1, 0: { id: own.id } })
})

t.test('a grant revoked during an import stops it', async t => {
  const { gateway, anna, admin, tokens, upload, runImports, warnings, revoke } = await startPlan(t)
  const lines = Array.from({ length: 240 }, (_, n) => `10.1.2.${n + 10},h${n}\n`)
  const { id } = await upload(tokens.anna, `IP address,Hostname\n${lines.join('')}`)
  await anna('POST', `/imports/${id}/apply`)
  gateway.beforeSubmit = async () => {
    if (gateway.store.reads.imports.import(id)?.made === 0) return
    gateway.beforeSubmit = async () => {}
    await revoke()
  }
  runImports()
  while ((await anna('GET', `/imports/${id}`)).json.state === 'applying') await wait(5)
  t.has((await anna('GET', `/imports/${id}`)).json, { state: 'stopped', made: 100 })
  t.strictSame(warnings, ['an import stopped before its end'])
  t.equal((await admin('GET', `/addresses?vrf=default&network=${OWN}`)).total, 103)
})
