// Tests ElapsedTime: time spent suspended counts as elapsed, but setting the wall clock does not.

import { ElapsedTime } from '../../src/raft/elapsed-time.js'
import { t } from '../support/tap.js'

const HOUR_MS = 3_600_000

/**
 * A fake machine. `pass` advances its three clocks by the given amounts and returns the total elapsed time.
 * @param hasUptime whether it has a clock that runs during suspend, as Linux does
 */
function machine(hasUptime = true) {
  const now = { monotonicMs: 500, uptimeMs: 9_000, wallMs: 1_800_000_000_000 }
  const elapsed = new ElapsedTime({
    monotonicMs: () => now.monotonicMs,
    wallMs: () => now.wallMs,
    ...(hasUptime ? { uptimeMs: () => now.uptimeMs } : {}),
    after: () => () => {},
    soon: () => {},
  })
  const beganMs = elapsed.nowMs()
  const pass = (clocks: Partial<typeof now>) => {
    for (const name of ['monotonicMs', 'uptimeMs', 'wallMs'] as const)
      now[name] += clocks[name] ?? 0
    elapsed.detectSuspend()
    return elapsed.nowMs() - beganMs
  }
  const allClocks = (ms: number) => ({ monotonicMs: ms, uptimeMs: ms, wallMs: ms })
  return { pass, allClocks }
}

t.test('time awake counts once, and the wall clock may be set meanwhile', async t => {
  const { pass, allClocks } = machine()
  t.equal(pass(allClocks(1_000)), 1_000)
  t.equal(pass({ ...allClocks(1_000), wallMs: 100 * HOUR_MS }), 2_000)
  t.equal(pass({ ...allClocks(1_000), wallMs: -100 * HOUR_MS }), 3_000)
})

t.test('time spent suspended counts, but no more than the wall clock has advanced', async t => {
  const { pass } = machine()
  const slept = { monotonicMs: 1_000, uptimeMs: HOUR_MS + 1_000, wallMs: HOUR_MS + 1_000 }
  t.equal(pass(slept), HOUR_MS + 1_000)
  t.equal(
    pass({ ...slept, wallMs: 1_000 }),
    HOUR_MS + 2_000,
    'an uptime jump alone, as after a VM migration, is ignored',
  )
  t.equal(pass({ ...slept, wallMs: -HOUR_MS }), HOUR_MS + 3_000)
  t.equal(
    pass({ monotonicMs: 1_000, uptimeMs: 1_900, wallMs: 1_900 }),
    HOUR_MS + 4_000,
    'a gap under a second is ignored as clock imprecision',
  )
})

t.test('nothing is added for a paused VM, or on a machine without an uptime clock', async t => {
  const paused = { monotonicMs: 1_000, uptimeMs: 1_000, wallMs: HOUR_MS }
  t.equal(machine().pass(paused), 1_000)
  t.equal(machine(false).pass({ ...paused, uptimeMs: HOUR_MS }), 1_000)
})
