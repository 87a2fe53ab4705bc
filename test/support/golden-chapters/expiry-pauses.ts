// Expiry pauses after two outages in a row, until an admin ends the pauses.
import { allocate, expire, HOUR_MS, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function expiryPauses(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('100.123.0.0/24', { holdHours: 0 }))
  const place = { ip: '100.123.0.9' }
  script.run(allocate(networkId, place, { ttlMs: 30_000 }))
  for (const outageMs of [60_000, HOUR_MS]) {
    const sinceMs = script.timeMs
    script.wait(outageMs)
    script.run({ type: 'clock.pause', sinceMs, untilMs: script.timeMs })
    script.run(expire())
    script.expectRefusal('address-taken', allocate(networkId, place))
  }
  script.run({ type: 'clock.settle', keep: false, isConfirmed: true })
  script.run(expire())
  script.run(allocate(networkId, place))
  // Only a restore starts the wait that this ends, so it changes nothing here.
  script.run({ type: 'data.confirm' })
}
