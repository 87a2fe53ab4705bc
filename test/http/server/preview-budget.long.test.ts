// Every way to a preview waits for its turn, and only a large preview that passes its first checks gets a copy of the state.
import { setTimeout as sleep } from 'node:timers/promises'
import type { TurnQueue } from '../../../src/service/previews/turn-queue.js'
import { t } from '../../support/tap.js'
import { startScoped } from '../access/scoped.js'

const STAYS = new AbortController().signal
const LARGE_PREVIEW = 'DELETE sites/edge?with_contents=true&dry_run'

/** The site `edge` has more hosts than a preview on the main thread may change. */
async function addLargeSite(make: Awaited<ReturnType<typeof startScoped>>['make']): Promise<void> {
  const { id } = await make('networks', { cidr: '10.3.0.0/16', site: 'edge' })
  const steps = Array(334).fill({ allocate: { network_id: id } })
  for (let part = 0; part < 3; part++) await make('transactions', { steps })
}

async function untilWaiting(queue: TurnQueue, count: number): Promise<void> {
  while (queue.waitingCount !== count) await sleep(1)
}

t.test('every kind of dry run waits for its turn, and asks the leader only once', async t => {
  const { admin, make, office, gateway } = await startScoped(t)
  await admin('PATCH networks/net-4', { site: 'kiel' })
  const { revision } = await make('sites/kiel/rename', { name: 'bonn' })
  const requests = [
    ['POST /dry-run/api/v1/transactions', { steps: [{ allocate: { network_id: 'net-4' } }] }],
    [`POST /dry-run/api/v1/changes/${revision}/undo`, {}],
    ['POST networks', { cidr: '10.9.0.0/24', dry_run: true }],
    ['POST networks/net-4/split?dry_run', { prefix_length: 25 }],
    ['POST sites/bonn/rename?dry_run', { name: 'rome' }],
    ['DELETE sites/bonn?dry_run', undefined],
  ] as const
  const { rules } = office.harness.service.previews
  for (const [request, body] of requests) {
    const endTurn = await rules.take('another', STAYS)
    gateway.readsAsked.length = 0
    const reply = admin(request, body)
    await untilWaiting(rules, 1)
    endTurn()
    t.match(await reply, { status: 200, json: { dry_run: true } }, request)
    t.equal(gateway.readsAsked.filter(({ level }) => level !== 'none').length, 1, request)
  }
})

t.test('refusals and small previews do not wait for a copy of the state', async t => {
  const { admin, anna, make, office } = await startScoped(t)
  await addLargeSite(make)
  const { copies } = office.harness.service.previews
  const endTurn = await copies.take('another', STAYS)
  const accepted = admin(LARGE_PREVIEW)
  await untilWaiting(copies, 1)
  for (const name of ['nothing', 'edge']) {
    const real = await anna(`DELETE sites/${name}?with_contents=true`)
    t.has(await anna(`DELETE sites/${name}?with_contents=true&dry_run`), { status: real.status })
  }
  t.has(await admin('DELETE sites/nothing?dry_run'), { status: 404 })
  t.has(await admin('POST networks?dry_run', { cidr: '10.9.0.0/24' }), { status: 200 })
  endTurn()
  t.has(await accepted, { status: 200 })
})

t.test('the deletion of one object is previewed without a copy, and leaves the object', async t => {
  const { admin, make, office, gateway } = await startScoped(t)
  await make('ip-pools', { name: 'edge', pool_type: 'ipv4', cidr: '10.3.0.0/16' })
  const token = await make('tokens', {})
  const region = (await admin('POST /ipam/regions', { cidr: '10.5.23.0/24', region_name: 'Plant' }))
    .json
  await make('zones', { name: 'lab.example' })
  await make('zones/lab.example/keys', { name: 'certs', names: ['*'], types: ['TXT'] })
  const paths = [
    '/api/v1/zones/lab.example/keys/certs',
    `/api/users/${office.user('anna').id}`,
    '/api/v1/ip-pools/edge',
    `/api/v1/tokens/${token.id}`,
    `/ipam/regions/${region.region_id}?reason=test`,
    '/ipam/countries/US',
  ]
  gateway.store.previewOnCopy = () => Promise.reject(new Error('A copy was made.'))
  for (const path of paths) {
    t.has(await admin(`DELETE /dry-run${path}`), { status: 200 }, path)
    t.ok((await admin(`DELETE ${path}`)).status < 300, path)
  }
})

t.test('copies draw on the memory budget, and their queue is bounded', async t => {
  const { admin, make, office, gateway } = await startScoped(t)
  await addLargeSite(make)
  const { memory, previews } = office.harness.service
  const { store } = gateway
  const previewOnCopy = store.previewOnCopy.bind(store)
  const reserved: number[] = []
  store.previewOnCopy = (...question) => {
    reserved.push(memory.usedBytes)
    return previewOnCopy(...question)
  }
  const endTurn = await previews.copies.take('another', STAYS)
  const replies = Array.from({ length: 17 }, () => admin(LARGE_PREVIEW))
  const refused = await Promise.race(replies)
  t.match(refused, { status: 503, text: /Too many previews/ })
  t.equal(refused.headers.get('retry-after'), '2')
  endTurn()
  await Promise.all(replies)
  const bytes = previews.bytesOfCopy(store.reads)
  t.strictSame(
    reserved.map(used => Math.floor(used / bytes)),
    Array(16).fill(1),
  )
  t.ok(memory.usedBytes < bytes, 'the reservations have been released')
})

t.test("a small import's rehearsal takes the turn of a rule, and needs no copy", async t => {
  const { admin, office } = await startScoped(t)
  const { previews } = office.harness.service
  t.teardown(await previews.copies.take('another', STAYS))
  const endTurn = await previews.rules.take('another', STAYS)
  const reply = admin('POST networks/copy', {
    pairs: [{ from: '10.2.0.0/24', to: '10.77.0.0/24' }],
  })
  await untilWaiting(previews.rules, 1)
  endTurn()
  t.match(await reply, { status: 201, json: { rehearsed: true } })
})

t.test("a large import's rehearsal waits for the same turn as other copies", async t => {
  const { admin, office } = await startScoped(t)
  const { memory, previews } = office.harness.service
  await admin('POST networks', { cidr: '10.76.0.0/16' })
  for (let n = 0; n < 256; n++) await admin('POST networks', { cidr: `10.76.${n}.0/24` })
  const endTurn = await previews.copies.take('another', STAYS)
  const pairs = [{ from: '10.76.0.0/16', to: '10.77.0.0/16' }]
  const reply = admin('POST networks/copy', { pairs })
  await untilWaiting(previews.copies, 1)
  endTurn()
  t.match(await reply, { status: 201, json: { rehearsed: true } })
  t.ok(memory.usedBytes < 1 << 20, 'its reservation has been released')
})
