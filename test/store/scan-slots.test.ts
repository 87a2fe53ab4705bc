// ScanSlots admits long scans and brief readers to the database. `hold()` pauses admission so that SQLite's write-ahead
// log can be reset. Taking a slot returns the function that releases it.
import t from 'tap'
import { ScanSlots } from '../../src/store/scan/scan-slots.js'

const never = new AbortController().signal
const nextTurn = () => new Promise(resolve => setImmediate(resolve))

t.test('a brief reader does not wait for scans, and is counted while it reads', async t => {
  const slots = new ScanSlots({ activeMax: 1, waitingMax: 1 })
  const scan = await slots.take(never)
  const brief = await slots.takeBriefly(never)
  t.equal(slots.active, 2)
  scan()
  brief()
  brief()
  t.equal(slots.active, 0)
  await slots.idle()
})

t.test('a brief reader waits for a reset only once no scan is active, and can abort', async t => {
  const slots = new ScanSlots({ activeMax: 1, waitingMax: 1 })
  const scan = await slots.take(never)
  slots.hold()
  const first = await slots.takeBriefly(never)
  first()
  scan()
  const controller = new AbortController()
  const givenUp = slots.takeBriefly(controller.signal)
  let isAdmitted = false
  const second = slots.takeBriefly(never).then(release => {
    isAdmitted = true
    return release
  })
  controller.abort(new Error('enough'))
  await t.rejects(givenUp, { message: 'enough' })
  await nextTurn()
  t.equal(isAdmitted, false)
  slots.resume()
  const release = await second
  t.equal(slots.active, 1)
  release()
  await slots.idle()
})
