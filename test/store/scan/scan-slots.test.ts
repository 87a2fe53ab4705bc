// ScanSlots admits long scans and brief readers to the database. `hold()` pauses admission so that SQLite's write-ahead
// log can be reset. Taking a slot returns the function that releases it.

import { ScanSlots } from '../../../src/store/scan/scan-slots.js'
import { t } from '../../support/tap.js'

const neverAborted = new AbortController().signal
const nextTurn = () => new Promise(resolve => setImmediate(resolve))

t.test('a brief reader does not wait for scans, and is counted while it reads', async t => {
  const slots = new ScanSlots({ activeMax: 1, waitingMax: 1 })
  const releaseScan = await slots.take(neverAborted)
  const releaseBrief = await slots.takeBriefly(neverAborted)
  t.equal(slots.active, 2)
  releaseScan()
  releaseBrief()
  // Releasing twice has no effect.
  releaseBrief()
  t.equal(slots.active, 0)
  await slots.idle()
})

t.test('during a hold, a brief reader waits only if no scan is active, and can abort', async t => {
  const slots = new ScanSlots({ activeMax: 1, waitingMax: 1 })
  const releaseScan = await slots.take(neverAborted)
  slots.hold()
  const releaseFirst = await slots.takeBriefly(neverAborted)
  releaseFirst()
  releaseScan()
  const controller = new AbortController()
  const aborted = slots.takeBriefly(controller.signal)
  let isAdmitted = false
  const second = slots.takeBriefly(neverAborted).then(release => {
    isAdmitted = true
    return release
  })
  controller.abort(new Error('enough'))
  await t.rejects(aborted, { message: 'enough' })
  await nextTurn()
  t.equal(isAdmitted, false)
  slots.resume()
  const release = await second
  t.equal(slots.active, 1)
  release()
  await slots.idle()
})
