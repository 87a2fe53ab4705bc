// When a stopping node closes its listening sockets. The sockets are real, and the time is faked.
import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import { getPriority } from 'node:os'
import { stopListening } from '../../../src/http/stop-listening.js'
import { t } from '../../support/tap.js'

const START_MS = 10_000

async function listeningServer(): Promise<Server> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  return server
}

/**
 * @param busyMs for how long after the start connections keep opening
 * @param turnMs how much time passes between two readings of the clock
 * @returns the time from the start until the socket was closed
 */
async function timeToClose(busyMs: number, turnMs = 0.01): Promise<number> {
  const server = await listeningServer()
  let nowMs = START_MS
  const pass = (ms: number): number => {
    if (server.listening) nowMs += ms
    return nowMs
  }
  await stopListening([server], {
    lastChangeMs: () => Math.min(nowMs, START_MS + busyMs),
    clock: {
      monotonicMs: () => pass(turnMs),
      after(delayMs, callback) {
        pass(delayMs)
        const immediate = setImmediate(callback)
        return () => clearImmediate(immediate)
      },
    },
  })
  if (server.listening) throw new Error('the server still listens')
  return Math.round(nowMs - START_MS)
}

t.test('the socket stays open until clients have stopped connecting', async t => {
  t.equal(await timeToClose(-1000), 0, 'an idle node does not wait')
  t.equal(await timeToClose(0), 50)
  t.equal(await timeToClose(120), 170)
  t.equal(await timeToClose(290), 300, 'the wait for a lull has an end')
  t.equal(await timeToClose(320), 320, 'after which one quiet turn is enough')
})

t.test('two servers that stop together leave the priority of the process as it was', async t => {
  const before = getPriority()
  await Promise.all([timeToClose(-1000), timeToClose(-1000)])
  t.equal(getPriority(), before)
})

t.test('neither a slow machine nor endless connections keep a node from stopping', async t => {
  const toTens = (ms: number): number => Math.floor(ms / 10) * 10
  t.equal(toTens(await timeToClose(-1000, 0.25)), 100)
  t.equal(toTens(await timeToClose(Number.POSITIVE_INFINITY, 1)), 3300)
})
