// Bodies, pages and watchers draw on the memory budget, are refused or delayed beyond it, and give their bytes back.
import { connect, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { t } from '../../support/tap.js'
import { type Harness, startHarness } from '../harness.js'

const BUDGET_BYTES = 4 << 20
const HOSTS = 450
const CUSTOM_FIELDS = Object.fromEntries(
  Array.from({ length: 20 }, (_, index) => [`note_${index}`, 'x'.repeat(1000)]),
)
const LARGE_PAGE = '/api/v1/allocations?limit=1000'
const LARGE_READS = [
  LARGE_PAGE,
  '/api/v1/allocations?limit=150',
  '/api/v1/allocations',
  '/api/ipam/ip-addresses/?limit=0',
  '/api/ipam/ip-addresses/?limit=100&ordering=-id&offset=300',
  '/api/v1/changes?limit=1000',
]
const ALLOCATE = '/api/v1/allocations'

/** The hosts take 9 MB as JSON, which is more than the whole budget. */
async function start(t: Test, options: Parameters<typeof startHarness>[1] = {}): Promise<Harness> {
  const budget = { memoryBudgetBytes: BUDGET_BYTES, ...options }
  const harness = await startHarness(t, budget, '10.0.0.0/16')
  for (let count = 0; count < HOSTS; count++)
    harness.gateway.apply({
      type: 'allocation.create',
      networkId: 1,
      place: { count: 1 },
      hostname: null,
      description: '',
      tags: [],
      facts: { customFields: CUSTOM_FIELDS },
      ttlMs: null,
    })
  return harness
}

async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await sleep(5)
}

const untilUnused = ({ service }: Harness) => until(() => service.memory.usedBytes === 0)

/** Takes the whole budget, including the part for small requests. @returns a function that gives it back */
function exhaust({ service }: Harness): () => void {
  const reservations = Array.from({ length: 100 }, (_, index) => service.memory.open(`${index}`))
  for (const reservation of reservations) reservation.resize(BUDGET_BYTES / 64)
  return () => {
    for (const reservation of reservations) reservation.release()
  }
}

/** Sends the text, and reads nothing. */
function sendRaw(t: Test, { port }: Harness, text: string): Socket {
  const socket = connect(port, '127.0.0.1').on('error', () => undefined)
  t.teardown(() => void socket.destroy())
  socket.write(text)
  return socket
}

const rawGet = (path: string) => `GET ${path} HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n`

t.test('large requests succeed on an idle node, and only small ones on a full one', async t => {
  const harness = await start(t, { memoryWaitMs: 20 })
  const statusOf = async (path: string) => {
    const response = await fetch(harness.url + path)
    await response.arrayBuffer()
    return response.status
  }
  for (const path of LARGE_READS) {
    t.equal(await statusOf(path), 200, path)
    await untilUnused(harness)
  }
  const release = exhaust(harness)
  for (const path of LARGE_READS) t.equal(await statusOf(path), 503, path)
  const refused = await harness.call('POST', ALLOCATE, {
    network_id: 'net-1',
    custom_fields: CUSTOM_FIELDS,
  })
  t.match(refused, { status: 503, json: { reason: 'overloaded', outcome: 'known' } })
  t.equal(refused.headers.get('retry-after'), '2')
  const upload = { method: 'POST', body: 'ip\n'.repeat(100_000) }
  t.equal((await fetch(`${harness.url}/api/v1/imports`, upload)).status, 503)
  for (const path of ['/readyz', '/api/v1/allocations?limit=1', '/api/v1/networks'])
    t.equal(await statusOf(path), 200, path)
  t.equal((await harness.call('POST', ALLOCATE, { network_id: 'net-1' })).status, 201)
  release()
  await untilUnused(harness)
  t.match(await harness.registry.metrics(), /^http_memory_refusals_total 8$/m)
})

t.test('requests and watchers that wait for memory get all their data', async t => {
  const harness = await start(t)
  const release = exhaust(harness)
  const first = harness.call('GET', '/api/v1/allocations?limit=250')
  const repeated = harness.call('GET', '/api/v1/allocations?limit=150')
  const watch = await fetch(`${harness.url}/api/v1/watch?from=1`)
  const write = harness.call('POST', ALLOCATE, {
    network_id: 'net-1',
    custom_fields: CUSTOM_FIELDS,
  })
  await harness.call('GET', '/readyz')
  release()
  t.equal((await write).status, 201)
  const { json, headers } = await first
  t.ok((await repeated).text === JSON.stringify(json.slice(0, 150)), 'a repeated read')
  const next = `/api/v1/allocations?limit=201&cursor=${headers.get('ipam-next-cursor')}`
  const last = await harness.call('GET', next)
  t.equal(last.headers.get('link'), null, 'a full last page has no link')
  const whole = await harness.call('GET', '/api/v1/allocations')
  t.ok(JSON.stringify([...json, ...last.json]) === whole.text, 'the pages make up the list')
  const decoder = new TextDecoder()
  const addresses = new Set<string>()
  let line = ''
  for await (const chunk of watch.body ?? []) {
    const lines = (line + decoder.decode(chunk, { stream: true })).split('\n')
    line = lines.pop() ?? ''
    for (const each of lines) if (each.includes('note_19')) addresses.add(each)
    if (addresses.size === HOSTS + 1) break
  }
  t.equal(addresses.size, HOSTS + 1)
  await untilUnused(harness)
})

t.test('stalled clients are disconnected, and their bytes are given back', async t => {
  const harness = await start(t, { answerStallMs: 200, watchStallMs: 200 })
  const post = `POST ${ALLOCATE} HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\n`
  const requests = [
    rawGet(LARGE_PAGE),
    rawGet('/api/v1/watch?from=1'),
    `${post}Content-Length: 500000\r\n\r\n${' '.repeat(400_000)}`,
    `${post}Transfer-Encoding: chunked\r\n\r\n${(500_000).toString(16)}\r\n${' '.repeat(400_000)}`,
  ]
  for (const request of requests) {
    sendRaw(t, harness, request)
    await until(() => harness.service.memory.usedBytes > 0)
    await untilUnused(harness)
  }
  t.match(await harness.registry.metrics(), /^http_lists_cut_total 1$/m)
  t.match(await harness.registry.metrics(), /^http_watchers_dropped_total 1$/m)
})

t.test('pipelined responses give their bytes back when the connection closes', async t => {
  const harness = await start(t, { memoryBudgetBytes: 256 << 20 })
  const socket = sendRaw(t, harness, rawGet(LARGE_PAGE).repeat(3))
  await until(() => harness.service.memory.usedBytes > 18_000_000)
  socket.destroy()
  await untilUnused(harness)
  t.equal((await harness.call('GET', LARGE_PAGE)).json.length, HOSTS)
})
