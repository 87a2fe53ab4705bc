// `TimeSlicer` lets long-running work yield to the event loop every few milliseconds.
import t from 'tap'
import { TimeSlicer } from '../../src/http/lists/time-slicer.js'

t.test('after a few milliseconds the work pauses and other callbacks run', async t => {
  let nowMs = 0
  const clock = { monotonicMs: () => nowMs, wallMs: () => 0, after: () => () => undefined }
  const controller = new AbortController()
  const slicer = new TimeSlicer(clock, controller.signal)
  t.equal(slicer.pauseIfDue(), null)
  nowMs = 3
  let otherCallbackRan = false
  setImmediate(() => {
    otherCallbackRan = true
  })
  await slicer.pauseIfDue()
  t.ok(otherCallbackRan)
  t.equal(slicer.pauseIfDue(), null, 'a new slice has begun')
  nowMs = 6
  controller.abort(new Error('nobody waits any more'))
  await t.rejects(slicer.pauseIfDue() ?? Promise.resolve(), /nobody waits/)
})
