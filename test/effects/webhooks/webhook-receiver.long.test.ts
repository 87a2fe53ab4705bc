// Webhooks end to end, in real time: the job, the transport, and a receiver that fails every third request and is
// restarted twice.
import { setTimeout as sleep } from 'node:timers/promises'
import { openWebhookTransport, TargetPolicy } from '../../../src/effects/index.js'
import { systemClock } from '../../../src/raft/index.js'
import { SIM_EPOCH_MS } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'
import { WebhookReceiver } from '../../support/webhook-receiver.js'
import { WebhookWorld } from './webhook-world.js'

const WEBHOOKS = 4
const EVENTS = 40
const WAIT_MS_MAX = 20_000

t.test('every event is delivered or fails three times, and signatures are valid', async t => {
  const receiver = await new WebhookReceiver().open()
  t.teardown(() => receiver.close())
  receiver.statusOf = nth => (nth % 3 === 1 ? 503 : 200)
  const world = new WebhookWorld()
  for (let at = 1; at <= WEBHOOKS; at += 1) {
    const secret = `whsec_${at}`
    receiver.secrets.set(`/${at}`, secret)
    world.addWebhook({ url: `${receiver.url}/${at}`, secret })
  }
  // Each event is identified by its revision.
  const revisions = world.addEvents(EVENTS)
  const beganMs = Date.now()
  const policy = new TargetPolicy({ deny: [], allow: [] })
  const job = world.start(
    t,
    { everyMs: 10, settleMs: 0, batchMs: 2, retryMs: 400 },
    {
      clock: systemClock,
      // Use the clock that stamps the recorded attempts; the loop below keeps it in step with real time.
      entryTimeMs: () => world.clock.nowMs + SIM_EPOCH_MS,
      openTransport: () => openWebhookTransport({ timeoutMs: 2_000, policy }),
    },
  )
  let restarts = 0
  const hasEnded = (id: number, revision: number): boolean => {
    const statuses = world.recordedStatusCodes(id, revision)
    return statuses.length === 3 || statuses.includes(200)
  }
  const ids = world.rows.all().map(({ id }) => id)
  while (!ids.every(id => revisions.every(revision => hasEnded(id, revision)))) {
    if (Date.now() - beganMs > WAIT_MS_MAX) throw new Error('timed out waiting for the deliveries')
    world.clock.nowMs = Date.now() - beganMs
    if (restarts < 2 && receiver.received.length > (restarts + 1) * EVENTS) {
      restarts += 1
      await receiver.close()
      await sleep(50)
      await receiver.open()
    }
    await sleep(5)
  }
  await job.close()
  t.equal(restarts, 2)
  t.ok(receiver.received.every(({ signatureIsGood }) => signatureIsGood))
  for (const id of ids) {
    const received = receiver.received.filter(({ path }) => path === `/${id}`)
    const firstAttempts = received
      .filter(({ attempt }) => attempt === 1)
      .map(({ body }) => Number(JSON.parse(body).data.hostname.split('-')[1]))
    t.strictSame(
      firstAttempts,
      [...firstAttempts].sort((one, other) => one - other),
      'first attempts in order',
    )
    t.equal(new Set(firstAttempts).size, firstAttempts.length, 'each once')
    t.equal(new Set(received.map(({ deliveryId }) => deliveryId)).size, EVENTS, 'one id per event')
    t.equal(world.rows.webhook(id)?.isActive, true)
  }
  t.strictSame(world.warnings, [])
})
