// Part of the script for the golden log: DHCP clients keep their time through downtime (command version 14).
import { lease, promise, serve, withMac } from '../../ledger/dhcp-commands.js'
import { range } from '../../ledger/range-commands.js'
import { expire, HOUR_MS, network, release } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

const ip = (n: number) => `100.77.0.${n}`

/** No clock may have been corrected before. */
export function outage(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('100.77.0.0/24'))
  const rangeId = script.runAndGetId(range(networkId, ip(100), ip(109)))
  script.run(serve(networkId, { rangeIds: [rangeId], leaseSeconds: 7200 }))
  const printer = script.runAndGetId(withMac(1, ip(1), { networkId }))
  script.run(promise(printer, 1, 7200))
  script.run(release(printer))
  for (const n of [2, 3]) script.run(lease(n, ip(100 + n), { networkId }))
  const move = { type: 'clock.move', rowsMax: 1000 } as const
  const standstill = { type: 'clock.set', how: 'standstill' } as const
  script.wait(60_000)
  script.run({ ...standstill, byMs: 60_000, corrections: 0, isBrief: true })
  script.run(move)
  script.wait(5 * HOUR_MS)
  script.run({ ...standstill, byMs: 5 * HOUR_MS, corrections: 1 })
  script.run(move)
  script.run(lease(2, ip(102), { networkId }))
  script.run({ type: 'clock.settle', keep: false })
  script.run(expire())
  script.expectRefusal('address-taken', withMac(9, ip(1), { networkId }))
  script.expectRefusal('address-taken', lease(9, ip(103), { networkId }))
  script.run({ type: 'clock.settle', keep: false, isConfirmed: true })
  script.run(move)
  script.run(expire())
  script.expectRefusal('address-taken', lease(9, ip(102), { networkId }))
  script.run(lease(9, ip(103), { networkId }))
}
