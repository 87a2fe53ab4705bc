// Which stalls of the process are worth a warning.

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
    { clock, log, metrics: {}, onTicks: () => {} },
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
