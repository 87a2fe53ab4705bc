// When a disk counts as slow, and which fsync time is reported.

import { DiskWatch } from '../../src/raft/disk-watch.js'
import { t } from '../support/tap.js'

const TICK_MS = 10

function newWatch() {
  const ignore = (): void => {}
  const watch = new DiskWatch(
    { tickMs: TICK_MS, diskStallMs: 1_000 },
    {
      log: { info: ignore, warn: ignore } as never,
      metrics: {},
      onChange: ignore,
    },
  )
  function wait(durationMs: number): void {
    for (let elapsedMs = 0; elapsedMs < durationMs; elapsedMs += TICK_MS) watch.tick()
  }
  function write(...durationsMs: number[]): void {
    for (const durationMs of durationsMs) {
      watch.callStarted()
      wait(durationMs)
      watch.callEnded()
      watch.recordFsync(durationMs)
    }
  }
  return { watch, wait, write }
}

t.test('a disk is slow from its second stall in a minute until 30 s pass without one', async t => {
  const { watch, wait, write } = newWatch()
  write(1_500)
  wait(61_000)
  write(1_500)
  t.notOk(watch.slow)
  wait(58_000)
  write(1_500, 10)
  wait(29_000)
  t.same([watch.slow, watch.stalled, watch.hung], [true, false, false])
  wait(1_000)
  t.notOk(watch.slow)
})

t.test('without a timely write, recovery takes five minutes', async t => {
  const { watch, wait, write } = newWatch()
  write(1_500, 1_500)
  wait(299_000)
  t.ok(watch.slow)
  wait(1_000)
  t.notOk(watch.slow)
})

t.test('the fsync time is the median of recent writes', async t => {
  const { watch, write } = newWatch()
  t.equal(watch.fsyncMs, null)
  write(9, 1_500, 20)
  t.equal(watch.fsyncMs, 20)
  write(...Array(100).fill(2), ...Array(8).fill(300))
  t.equal(watch.fsyncMs, 300)
})
