// Tests that work in a child process ends at its caps, with its client and with its node, and takes nothing with it.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { extname } from 'node:path'
import type { Test } from 'tap'
import { CappedProcess, type Caps } from '../../src/lib/index.js'
import { t } from '../support/tap.js'
import { until } from '../system/until.js'
import type { Job } from './unruly-work.js'

const needsProc = { skip: !existsSync('/proc/self/environ') && 'needs /proc' }

function start(t: Test, caps: Partial<Caps> = {}, signal = new AbortController().signal) {
  const entry = new URL('./unruly-work.js', import.meta.url)
  const allCaps = { memoryMb: 256, timeMs: 600_000, ...caps }
  const work = new CappedProcess<Job, number>(entry, null, allCaps, signal)
  t.teardown(() => work.close())
  return work
}

/** An orphan that has ended stays a zombie where nothing reaps it, as in some containers. */
function isRunning(pid: number): boolean {
  try {
    return !/^State:\s+Z/m.test(readFileSync(`/proc/${pid}/status`, 'utf8'))
  } catch {
    return false
  }
}

t.test('work ends at its cap on memory, inside the heap or outside, and on time', async t => {
  await t.rejects(start(t).ask('fillHeap'), { name: 'CapExceeded', cap: 'memory' })
  await t.rejects(start(t).ask('fillBuffers'), { name: 'CapExceeded', cap: 'memory' })
  await t.rejects(start(t, { timeMs: 1 }).ask('hang'), { name: 'CapExceeded', cap: 'time' })
})

t.test('a bug in the work is an error with its message', async t => {
  await t.rejects(start(t).ask('throw'), { name: 'Error', message: 'a planted bug' })
})

t.test('work that the kernel ends counts as out of memory', async t => {
  const work = start(t)
  process.kill(await work.ask('pid'), 'SIGKILL')
  await t.rejects(work.ask('hang'), { name: 'CapExceeded', cap: 'memory' })
})

t.test('work gets no secrets, outlasts SIGTERM, and ends when aborted', needsProc, async t => {
  const controller = new AbortController()
  t.intercept(process, 'env', {
    value: { IPAM_SECRET: 'x', NODE_OPTIONS: '--trace-gc', TZ: 'UTC' },
  })
  const work = start(t, {}, controller.signal)
  const pid = await work.ask('pid')
  const environment = readFileSync(`/proc/${pid}/environ`, 'utf8')
  t.match(environment, 'TZ=UTC')
  t.notMatch(environment, /IPAM_SECRET|NODE_OPTIONS/)
  process.kill(pid, 'SIGTERM')
  t.equal(await work.ask('pid'), pid)
  const hanging = work.ask('hang')
  controller.abort(new Error('the client is gone'))
  await t.rejects(hanging, /the client is gone/)
  await until('the process is gone', async () => !isRunning(pid))
})

t.test('work does not outlive a node that is killed', needsProc, async t => {
  const isSource = extname(import.meta.url) === '.ts'
  const parent = fork(new URL(`./capped-parent${extname(import.meta.url)}`, import.meta.url), {
    execArgv: isSource ? ['--import', 'tsx'] : [],
  })
  const [pid] = await once(parent, 'message')
  t.ok(isRunning(pid))
  parent.kill('SIGKILL')
  await until('the process is gone', async () => !isRunning(pid))
})

t.test('work is ended before its container runs out of memory', async t => {
  t.capture(process, 'constrainedMemory', () => process.memoryUsage.rss())
  await t.rejects(start(t).ask('hang'), { name: 'CapExceeded', cap: 'memory' })
})
