// Which stalls of the process are worth a warning, and what it names.

import { Activities } from '../../src/lib/index.js'
import { stallLog } from '../../src/raft/stall-log.js'
import { systemClock } from '../../src/raft/system-clock.js'
import { Ticker } from '../../src/raft/ticker.js'
import { t } from '../support/tap.js'
import { recordingLogger } from './ws-transport/link-support.js'

t.test('only a short stall just after the start is no warning', async t => {
  const { log, lines } = recordingLogger()
  let nowMs = 60_000
  let fire = (): void => {}
  const after = (_: number, callback: () => void): (() => void) => {
    fire = callback
    return () => {}
  }
  const clock = { ...systemClock, monotonicMs: () => nowMs, after }
  new Ticker(
    { tickMs: 10, stallTicksMax: 10 },
    { clock, ...stallLog({ clock, log, metrics: {} }), onTicks: () => {} },
  ).start()
  for (const stallMs of [200, 5_000, 200]) {
    nowMs += stallMs
    fire()
  }
  t.same(
    lines.map(({ level }) => level),
    ['info', 'warn', 'warn'],
  )
})

t.test('the warning names the activity that took much of the stall', async t => {
  const warnings: object[] = []
  const log = { ...recordingLogger().log, warn: (fields: object) => void warnings.push(fields) }
  let nowMs = 0
  let fire = (): void => {}
  const after = (_: number, callback: () => void): (() => void) => {
    fire = callback
    return () => {}
  }
  const clock = { ...systemClock, monotonicMs: () => nowMs, after }
  const activities = new Activities(() => nowMs)
  new Ticker(
    { tickMs: 10, stallTicksMax: 10 },
    { clock, ...stallLog({ clock, log, metrics: {}, activities }), onTicks: () => {} },
  ).start()
  const runAndTick = (...pieces: readonly (readonly [name: string | null, ms: number])[]): void => {
    for (const [name, ms] of pieces) {
      activities.switchTo(name)
      nowMs += ms
    }
    fire()
  }
  runAndTick(['request GET /a', 100], ['command bulk', 1800], ['request GET /b', 100])
  runAndTick(['job alerts', 1000])
  runAndTick(['request GET /a', 1], [null, 2999])
  runAndTick([null, 0])
  t.strictSame(warnings, [
    { stallMs: 2000, running: 'command bulk', runningMs: 1800 },
    { stallMs: 1000, running: 'job alerts', runningMs: 1000 },
    { stallMs: 3000 },
  ])
})
