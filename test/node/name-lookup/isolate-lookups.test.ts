// The replacement of `dns.lookup` and its child process, with the real resolver and a name from the hosts file.
import dns from 'node:dns'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { promisify } from 'node:util'
import { isolateLookups } from '../../../src/node/name-lookup/isolate-lookups.js'
import { LookupProcess } from '../../../src/node/name-lookup/lookup-process.js'
import { askSystem, type LookupQuestion } from '../../../src/node/name-lookup/system-lookup.js'
import { t } from '../../support/tap.js'
import { until } from '../../system/until.js'

const LOCALHOST: LookupQuestion = { hostname: 'localhost', options: { family: 4 } }

t.test("the replacement answers as Node's function does, and `fetch` uses it", async t => {
  const builtIn = dns.lookup
  t.teardown(() => Object.assign(dns, { lookup: builtIn }))
  isolateLookups()
  const replacement = dns.lookup
  for (const args of [
    ['localhost'],
    ['localhost', 4],
    ['localhost', { all: true }],
    ['127.0.0.1', { all: true }],
  ]) {
    const answerOf = (lookup: typeof builtIn): Promise<unknown> =>
      Reflect.apply(promisify(lookup), dns, args)
    t.strictSame(await answerOf(replacement), await answerOf(builtIn), JSON.stringify(args))
  }
  await t.rejects(promisify(replacement)('localhost', { family: 5 }), {
    code: 'ERR_INVALID_ARG_VALUE',
  })

  const server = createServer((_, response) => response.setHeader('connection', 'close').end())
  t.teardown(() => void server.close())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const asked: string[] = []
  const lookup = (hostname: string, ...rest: unknown[]): void => {
    asked.push(hostname)
    Reflect.apply(replacement, dns, [hostname, ...rest])
  }
  Object.assign(dns, { lookup })
  t.ok((await fetch(`http://localhost:${(server.address() as AddressInfo).port}`)).ok)
  t.strictSame(asked, ['localhost'])
})

t.test('the child starts on demand, is replaced if killed, and ends when idle', async t => {
  // The child does not keep this process running.
  const keepAlive = setInterval(() => {}, 1_000)
  t.teardown(() => clearInterval(keepAlive))
  const child = new LookupProcess(1)
  t.equal(child.pid, undefined)
  const interrupted = child.ask(LOCALHOST)
  process.kill(child.pid as number, 'SIGKILL')
  await t.rejects(interrupted, /has ended/)

  const answer = child.ask(LOCALHOST)
  const pid = child.pid as number
  t.strictSame(await answer, await askSystem(LOCALHOST))
  await until('the child has ended', () => !isRunning(pid))
  t.equal(child.pid, undefined)
})

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}
