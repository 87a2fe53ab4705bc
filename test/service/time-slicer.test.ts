// `TimeSlicer` lets long-running work yield to the event loop every few milliseconds.

import type { Access } from '../../src/service/index.js'
import { TimeSlicer, visitInSlices } from '../../src/service/time-slicer.js'
import { t } from '../support/tap.js'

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

t.test('a visit ends at the first pause after the client has gone', async t => {
  let nowMs = 0
  const listeners = new Set<(reason: Error) => void>()
  const onGone = (listener: (reason: Error) => void) => {
    listeners.add(listener)
    return () => listeners.delete(listener)
  }
  const service = { internal: { clock: { monotonicMs: () => nowMs } } }
  const access = { service, client: { onGone } } as unknown as Access
  const visiting = visitInSlices(access, Array(1000).keys(), () => nowMs++)
  const visitedBeforePause = nowMs
  for (const listener of listeners) listener(new Error('the client has gone'))
  await t.rejects(visiting, /has gone/)
  t.equal(nowMs, visitedBeforePause)
  t.equal(listeners.size, 0, 'it no longer listens')
})
