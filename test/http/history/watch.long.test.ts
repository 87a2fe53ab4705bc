// `/api/v1/watch` delivers every change once and in order, from the requested position, over server-sent events and
// WebSocket. An event id is "<revision>.<index within the revision>".
import { connect } from 'node:net'
import type { Test } from 'tap'
import { WebSocket } from 'ws'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness, harnessStarter } from '../harness.js'

type Event = { readonly id: string; readonly event: string; readonly data: Record<string, unknown> }

/** Each server starts with two revisions: 1 creates the cluster, and 2 this network. */
const start = harnessStarter('10.0.0.0/16')

function allocate(harness: Harness, times: number, description: string | null = null): void {
  for (let index = 0; index < times; index++)
    harness.gateway.apply({
      type: 'allocation.create',
      networkId: 1,
      place: { count: 1 },
      hostname: `h${index}`,
      description,
      tags: [],
      ttlMs: 3_600_000,
    })
}

/** An event stream that is read event by event. */
class Stream {
  readonly #reader: ReadableStreamDefaultReader<Uint8Array>
  readonly #abort: AbortController
  readonly comments: string[] = []
  #text = ''

  private constructor(
    readonly response: Response,
    abort: AbortController,
  ) {
    this.#reader = (response.body as ReadableStream<Uint8Array>).getReader()
    this.#abort = abort
  }

  static async open(t: Test, harness: Harness, search = '', headers = {}): Promise<Stream> {
    const abort = new AbortController()
    const response = await fetch(`${harness.url}/api/v1/watch${search}`, {
      headers,
      signal: abort.signal,
    })
    const stream = new Stream(response, abort)
    t.teardown(() => stream.close())
    return stream
  }

  /** The next `count` events; fewer when the stream ends. */
  async take(count: number): Promise<Event[]> {
    const events: Event[] = []
    while (events.length < count) {
      const end = this.#text.indexOf('\n\n')
      if (end < 0) {
        const { done, value } = await this.#reader.read()
        if (done) break
        this.#text += Buffer.from(value).toString('utf8')
        continue
      }
      const block = this.#text.slice(0, end)
      this.#text = this.#text.slice(end + 2)
      if (block.startsWith(':')) this.comments.push(block)
      const field = (name: string) => new RegExp(`^${name}: (.*)$`, 'm').exec(block)?.[1] ?? ''
      if (field('data') !== '')
        events.push({ id: field('id'), event: field('event'), data: JSON.parse(field('data')) })
    }
    return events
  }

  async nextComment(): Promise<string> {
    while (this.comments.length === 0) {
      const { done, value } = await this.#reader.read()
      if (done) return ''
      const text = Buffer.from(value).toString('utf8')
      if (text.startsWith(':')) this.comments.push(text)
    }
    return this.comments.shift() ?? ''
  }

  close(): void {
    this.#abort.abort()
  }
}

t.test('from a revision on, every change comes in order, old and new alike', async t => {
  const harness = await start(t)
  allocate(harness, 3)
  const stream = await Stream.open(t, harness, '?from=2')
  t.match(stream.response.headers.get('content-type'), 'text/event-stream')
  t.equal(stream.response.headers.get('ipam-revision'), '5')
  const old = await stream.take(4)
  t.same(
    old.map(event => [event.id, event.event, event.data.resource]),
    [
      ['2.0', 'network_created', 'net-1'],
      ['3.0', 'ip_allocated', 'alloc-1'],
      ['4.0', 'ip_allocated', 'alloc-2'],
      ['5.0', 'ip_allocated', 'alloc-3'],
    ],
  )
  t.same(old[1]?.data, {
    revision: 3,
    n: 0,
    time: '2024-01-15T10:30:00Z',
    action: 'ip_allocated',
    resource: 'alloc-1',
    details: 'Allocated 10.0.0.1 to h0',
    before: null,
    after: {
      id: 'alloc-1',
      vrf_id: 'vrf-1',
      network_id: 'net-1',
      ip: '10.0.0.1',
      end_ip: null,
      allocated_cidr: null,
      hostname: 'h0',
      description: null,
      tags: [],
      status: 'allocated',
      allocated_at: '2024-01-15T10:30:00Z',
      expires_at: '2024-01-15T11:30:00Z',
      released_at: null,
      held_until: null,
      revision: 3,
    },
    user: 'system',
  })
  await harness.call('POST', '/api/v1/allocations/alloc-2/release')
  t.match(await stream.take(1), [
    { id: '6.0', event: 'ip_released', data: { before: { status: 'allocated' } } },
  ])
})

t.test(
  'a stream starts now by default, waits for a future revision, and resumes after an event id',
  async t => {
    const harness = await start(t)
    allocate(harness, 2)
    const now = await Stream.open(t, harness)
    const future = await Stream.open(t, harness, '?from=6')
    const resumed = await Stream.open(t, harness, '?from=1', { 'last-event-id': '3.0' })
    const after = await Stream.open(t, harness, '?after=3.0')
    allocate(harness, 2)
    t.same(
      (await now.take(2)).map(event => event.id),
      ['5.0', '6.0'],
    )
    t.same(
      (await future.take(1)).map(event => event.id),
      ['6.0'],
    )
    for (const stream of [resumed, after])
      t.same(
        (await stream.take(3)).map(event => event.id),
        ['4.0', '5.0', '6.0'],
      )
  },
)

t.test(
  'the changes of one revision are told apart, and resuming between them loses none',
  async t => {
    const harness = await start(t)
    const step = { network_id: 'net-1' }
    await harness.call('POST', '/api/v1/allocations/bulk', {
      steps: [{ allocate: step }, { allocate: step }, { allocate: step }],
    })
    const stream = await Stream.open(t, harness, '', { 'last-event-id': '3.0' })
    t.same(
      (await stream.take(2)).map(event => event.id),
      ['3.1', '3.2'],
    )
  },
)

t.test('many watchers and a long history: no gaps and no duplicates', async t => {
  const harness = await start(t)
  allocate(harness, 700)
  const streams = await Promise.all(
    ['?from=1', '?from=300', '', '?from=703'].map(search => Stream.open(t, harness, search)),
  )
  allocate(harness, 700)
  // 700 + 700 allocations after revision 2 make 1402 the last revision.
  const wanted = (first: number) =>
    Array.from({ length: 1403 - first }, (_, index) => `${first + index}.0`)
  for (const [index, first] of [2, 300, 703, 703].entries()) {
    const stream = streams[index] as Stream
    // The first stream also gets the two changes of revision 1.
    const skip = index === 0 ? 2 : 0
    await stream.take(skip)
    const ids = (await stream.take(1403 - first)).map(event => event.id)
    t.same(ids, wanted(first), `stream ${index}`)
  }
})

t.test('a pruned position is a 410 that names the oldest revision kept', async t => {
  const harness = await start(t)
  allocate(harness, 3)
  harness.gateway.pruneAll()
  for (const search of ['?from=2', '?after=3.0', '?from=0'])
    t.match(await harness.call('GET', `/api/v1/watch${search}`), {
      status: 410,
      json: { reason: 'history-pruned', oldest_revision: 6 },
    })
  const stream = await Stream.open(t, harness, '?from=6')
  allocate(harness, 1)
  t.match(await stream.take(1), [{ id: '7.0' }], 'revision 6 is the pruning')
})

t.test('a watcher that keeps up is not disturbed by pruning', async t => {
  const harness = await start(t)
  const stream = await Stream.open(t, harness)
  allocate(harness, 2)
  t.equal((await stream.take(2)).length, 2)
  harness.gateway.pruneAll()
  allocate(harness, 1)
  t.match(await stream.take(1), [{ id: '6.0' }], 'revision 5 is the pruning')
})

t.test('an invalid position is a 400', async t => {
  const harness = await start(t)
  for (const search of ['?from=-1', '?from=x', '?after=3', '?after=a.b', '?since=3'])
    t.equal((await harness.call('GET', `/api/v1/watch${search}`)).status, 400, search)
  const header = await harness.call('GET', '/api/v1/watch', undefined, { 'last-event-id': 'x' })
  t.equal(header.status, 400)
})

t.test('an idle stream sends heartbeats', async t => {
  const harness = await start(t, { watchHeartbeatMs: 20 })
  const stream = await Stream.open(t, harness)
  t.match(await stream.nextComment(), /^: heartbeat/)
  t.match(await stream.nextComment(), /^: heartbeat/)
})

t.test('the number of watchers is limited, and one that leaves frees its slot', async t => {
  const harness = await start(t, { watchersMax: 1 })
  const first = await Stream.open(t, harness)
  t.match(await harness.call('GET', '/api/v1/watch'), {
    status: 503,
    json: { reason: 'overloaded' },
  })
  first.close()
  let next = await fetch(`${harness.url}/api/v1/watch`)
  while (next.status === 503) {
    await next.text()
    next = await fetch(`${harness.url}/api/v1/watch`)
  }
  t.equal(next.status, 200)
  await next.body?.cancel()
})

t.test('a client that stops reading is dropped, others are not held up', async t => {
  const harness = await start(t, { watchStallMs: 1_000 })
  const stuck = connect(harness.port, '127.0.0.1')
  stuck.pause()
  stuck.on('error', () => undefined)
  stuck.write('GET /api/v1/watch?from=1 HTTP/1.1\r\nHost: x\r\n\r\n')
  const stream = await Stream.open(t, harness)
  while (!(await harness.registry.metrics()).includes('http_watchers 2'))
    await new Promise(resolve => setTimeout(resolve, 20))
  while (!(await harness.registry.metrics()).includes('http_watchers_dropped_total 1')) {
    // Long events fill the socket's buffers sooner.
    allocate(harness, 100, 'x'.repeat(4000))
    // Keep reading, or this stream would stall and be dropped too.
    t.equal((await stream.take(100)).length, 100)
  }
  t.match(await harness.registry.metrics(), 'http_watchers 1')
  stuck.destroy()
})

t.test('closing the server ends streams with an explicit event or close code', async t => {
  const harness = await new Harness(await openGateway(t)).start()
  const stream = await Stream.open(t, harness)
  const socket = new WebSocket(`${harness.url.replace('http', 'ws')}/api/v1/watch`)
  await new Promise(resolve => socket.once('open', resolve))
  const closed = new Promise<number>(resolve => socket.once('close', resolve))
  await harness.server.close()
  t.match(await stream.take(2), [{ event: 'end', data: { reason: 'closing' } }])
  t.equal(await closed, 1001)
})

t.test('a WebSocket carries the same JSON, one message per change', async t => {
  const harness = await start(t)
  allocate(harness, 300)
  const stream = await Stream.open(t, harness, '?from=2')
  const socket = new WebSocket(`${harness.url.replace('http', 'ws')}/api/v1/watch?from=2`)
  const messages: string[] = []
  const done = new Promise<void>(resolve => {
    socket.on('message', data => {
      messages.push(String(data))
      if (messages.length === 331) resolve()
    })
  })
  await new Promise(resolve => socket.once('open', resolve))
  allocate(harness, 30)
  await done
  const events = await stream.take(331)
  t.same(
    messages.map(text => JSON.parse(text)),
    events.map(event => event.data),
  )
  socket.close()
})

t.test('a WebSocket that answers pings stays open', async t => {
  // Nothing else runs here: work that delayed a pong by one heartbeat would get the socket closed.
  const harness = await start(t, { watchHeartbeatMs: 1_000 })
  const socket = new WebSocket(`${harness.url.replace('http', 'ws')}/api/v1/watch`)
  let pings = 0
  await new Promise<void>(resolve => {
    socket.on('ping', () => ++pings === 2 && resolve())
    socket.on('close', () => resolve())
  })
  t.equal(pings, 2)
  t.equal(socket.readyState, WebSocket.OPEN)
  socket.close()
})

t.test('a refused WebSocket upgrade gets an ordinary HTTP response', async t => {
  const harness = await start(t, { watchersMax: 1 })
  const upgradeStatus = (path: string, options = {}) =>
    new Promise<number>(resolve => {
      const socket = new WebSocket(`${harness.url.replace('http', 'ws')}${path}`, options)
      socket.on('unexpected-response', (request, response) => {
        resolve(response.statusCode ?? 0)
        request.destroy()
      })
      socket.on('error', () => undefined)
    })
  t.equal(await upgradeStatus('/api/v1/watch?from=x'), 400)
  t.equal(await upgradeStatus('/nope'), 404)
  t.equal(await upgradeStatus('/api/v1/networks'), 200, 'any other path is served as plain HTTP')
  t.equal(await upgradeStatus('/api/v1/watch', { origin: 'http://evil.example' }), 403)
  harness.gateway.pruneAll()
  t.equal(await upgradeStatus('/api/v1/watch?from=1'), 410)
  await Stream.open(t, harness)
  t.equal(await upgradeStatus('/api/v1/watch'), 503)
})

t.test('a stream starts with an id, so a client can resume before the first event', async t => {
  const harness = await start(t)
  for (const search of ['', '?from=2', '?from=1000']) {
    const abort = new AbortController()
    const response = await fetch(`${harness.url}/api/v1/watch${search}`, { signal: abort.signal })
    const reader = (response.body as ReadableStream<Uint8Array>).getReader()
    const text = Buffer.from((await reader.read()).value ?? []).toString()
    const [, id = ''] = /^id: (\S+)$/m.exec(text) ?? []
    abort.abort()
    t.notMatch(text.split('\n\n')[0] ?? '', /^data/m, 'the first block is not an event')
    allocate(harness, 1)
    const missed = await Stream.open(t, harness, '', { 'last-event-id': id })
    // 999.999999999 stands for the end of revision 999.
    if (search === '?from=1000') t.equal(id, '999.999999999')
    else t.match(await missed.take(1), [{ id: /^\d+\.\d+$/ }], `${search}: ${id}`)
  }
})

t.test('a heartbeat carries the current event id', async t => {
  const harness = await start(t, { watchHeartbeatMs: 20 })
  const stream = await Stream.open(t, harness)
  t.match(await stream.nextComment(), /^: heartbeat\nid: \d+\.\d+/)
})

t.test('HEAD of every stream is answered', async t => {
  const harness = await start(t)
  allocate(harness, 300)
  for (const [path, status] of [
    ['/api/v1/watch', 200],
    ['/api/v1/watch?after=nonsense', 400],
    ['/api/v1/allocations', 200],
  ] as const) {
    const signal = AbortSignal.timeout(5000)
    const answer = await fetch(harness.url + path, { method: 'HEAD', signal })
    t.equal(answer.status, status, path)
  }
})

t.test('an unresponsive WebSocket client does not delay a shutdown', async t => {
  const harness = await new Harness(await openGateway(t)).start()
  const socket = connect(harness.port, '127.0.0.1')
  t.teardown(() => socket.destroy())
  const key = Buffer.alloc(16).toString('base64')
  const upgrade = `Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: ${key}\r\n`
  socket.write(`GET /api/v1/watch HTTP/1.1\r\nHost: x\r\n${upgrade}\r\n`)
  await new Promise(resolve => socket.once('data', resolve))
  socket.pause()
  const fromMs = performance.now()
  await harness.server.close()
  t.ok(performance.now() - fromMs < 8000, 'well before the close timeout')
})
