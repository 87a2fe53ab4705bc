// A closing server answers every connection that it has accepted, however slow the client is. Only time is faked.
import { once } from 'node:events'
import type { ServerResponse } from 'node:http'
import { type AddressInfo, connect, type Socket } from 'node:net'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { connect as connectTls } from 'node:tls'
import { Registry } from '@prometheus-io/client'
import { Listener } from '../../../src/http/listener.js'
import { HttpMetrics } from '../../../src/http/metrics.js'
import { defaultHttpOptions } from '../../../src/http/options.js'
import { newAuthority } from '../../support/certificates.js'
import { t } from '../../support/tap.js'

const REQUEST = 'GET / HTTP/1.1\r\nHost: x\r\n\r\n'
const ANSWER = /^HTTP\/1\.1 200 [\s\S]*\r\n\r\ndone$/
/** More than the kernel's buffers hold. */
const LARGE_BYTES = 16 * 1024 * 1024
const STEP_MS = 25
const { cert, key, ca } = newAuthority('the authority of this test')()

/** Time passes only when the test says so, whatever the load of the machine. */
class ManualClock {
  #nowMs = 0
  readonly #timers = new Set<{ readonly dueMs: number; readonly callback: () => void }>()

  readonly monotonicMs = (): number => this.#nowMs
  readonly wallMs = this.monotonicMs

  after(delayMs: number, callback: () => void): () => void {
    const timer = { dueMs: this.#nowMs + delayMs, callback }
    this.#timers.add(timer)
    return () => void this.#timers.delete(timer)
  }

  async pass(ms: number): Promise<void> {
    for (const endMs = this.#nowMs + ms; this.#nowMs < endMs; await nextTurn()) {
      this.#nowMs += STEP_MS
      for (const timer of [...this.#timers])
        if (timer.dueMs <= this.#nowMs && this.#timers.delete(timer)) timer.callback()
    }
  }
}

/** A listener with one client, which has connected and sent nothing yet. */
type Scene = {
  readonly clock: ManualClock
  readonly listener: Listener
  readonly client: Socket
  /** All that the client has received, once its connection is closed. */
  readonly received: Promise<string>
}

async function connectClient(isTls: boolean): Promise<Scene> {
  const clock = new ManualClock()
  const ignore = (): void => undefined
  const metrics = new HttpMetrics(new Registry())
  const listener = new Listener(
    {
      ...defaultHttpOptions,
      listen: [{ host: '127.0.0.1', port: 0 }],
      tls: isTls ? { cert, key, ca: null } : null,
    },
    {
      clock,
      log: { debug: ignore, info: ignore, warn: ignore, error: ignore },
      metrics,
      nodeHeaders: () => [],
    },
    (_, response) => response.setHeader('Connection', 'close').end('done'),
  )
  const [{ address: host, port }] = (await listener.listen()) as [AddressInfo]
  const client = isTls ? connectTls({ host, port, ca }) : connect({ host, port })
  const pieces: Buffer[] = []
  client.on('data', (piece: Buffer) => pieces.push(piece)).on('error', ignore)
  const received = new Promise<string>(resolve =>
    client.once('close', () => resolve(Buffer.concat(pieces).toString())),
  )
  // The server sends a TLS session when its side of the handshake has ended.
  await once(client, isTls ? 'session' : 'connect')
  while ((await metrics.connections.get()).values[0]?.value !== 1) await nextTurn()
  await clock.pass(100)
  return { clock, listener, client, received }
}

/** Sends a request. @returns the server's side of it */
function request({ listener, client }: Scene): Promise<ServerResponse> {
  return new Promise(resolve => {
    listener.handler = (_, response) => resolve(response)
    client.write(REQUEST)
  })
}

/** Closes the listener, and lets `ms` pass. @returns a function that waits until it has finished */
async function closeFor({ clock, listener }: Scene, ms: number): Promise<() => Promise<void>> {
  await listener.stopAccepting()
  const finished = listener.finish()
  await clock.pass(ms)
  return () => finished
}

for (const isTls of [false, true]) {
  t.test(isTls ? 'over TLS' : 'over plain HTTP', async t => {
    t.test('a client that has just connected may take seconds to send its request', async t => {
      const scene = await connectClient(isTls)
      const finished = await closeFor(scene, 4500)
      scene.client.write(REQUEST)
      t.match(await scene.received, ANSWER)
      await finished()
    })

    t.test('a request that has begun may take longer', async t => {
      const scene = await connectClient(isTls)
      await new Promise(written => scene.client.write(REQUEST.slice(0, 10), written))
      const finished = await closeFor(scene, 9000)
      scene.client.write(REQUEST.slice(10))
      t.match(await scene.received, ANSWER)
      await finished()
    })

    t.test('a silent client delays the end until five seconds after it connected', async t => {
      const scene = await connectClient(isTls)
      await scene.clock.pass(3000)
      const finished = await closeFor(scene, 2000)
      await finished()
      t.equal(await scene.received, '')
    })

    t.test('a large response reaches a slow reader whole', async t => {
      const scene = await connectClient(isTls)
      scene.client.pause()
      const response = await request(scene)
      response.setHeader('Connection', 'close').end('x'.repeat(LARGE_BYTES))
      const finished = await closeFor(scene, 9000)
      scene.client.resume()
      const [, body] = (await scene.received).split('\r\n\r\n')
      t.equal(body?.length, LARGE_BYTES)
      await finished()
    })

    t.test('a streamed response that ends just before a sweep keeps its last piece', async t => {
      const scene = await connectClient(isTls)
      const response = await request(scene)
      await scene.listener.stopAccepting()
      response.setHeader('Connection', 'close').write('first')
      // Node sends the first piece now. Over TLS, the last then waits for a later turn.
      await new Promise(process.nextTick)
      response.end('last')
      await scene.listener.finish()
      t.match(await scene.received, /first\r\n4\r\nlast\r\n0\r\n\r\n$/)
    })

    t.test('a kept connection is closed once its response is sent', async t => {
      const scene = await connectClient(isTls)
      const response = await request(scene)
      const finished = await closeFor(scene, 1000)
      await new Promise<void>(sent => response.end('done', sent))
      await scene.clock.pass(200)
      await finished()
      t.match(await scene.received, ANSWER)
    })
  })
}
