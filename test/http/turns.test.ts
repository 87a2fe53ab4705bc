import t from 'tap'
import { TimeSlicer } from '../../src/http/lists/time-slicer.js'

t.test('a turn is over after some milliseconds, and then others have theirs', async t => {
  let nowMs = 0
  const clock = { monotonicMs: () => nowMs, wallMs: () => 0, after: () => () => undefined }
  const controller = new AbortController()
  const turns = new TimeSlicer(clock, controller.signal)
  t.equal(turns.pauseIfDue(), null)
  nowMs = 3
  let served = false
  setImmediate(() => {
    served = true
  })
  await turns.pauseIfDue()
  t.ok(served)
  t.equal(turns.pauseIfDue(), null, 'the next one begins anew')
  nowMs = 6
  controller.abort(new Error('nobody waits any more'))
  await t.rejects(turns.pauseIfDue() ?? Promise.resolve(), /nobody waits/)
})
