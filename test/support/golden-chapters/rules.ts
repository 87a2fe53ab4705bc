// Part of the script for the golden log: a scope with rules on a shared wire (command version 17).
import { lease, serve } from '../../ledger/dhcp-commands.js'
import { rule } from '../../ledger/dhcp-scopes.js'
import { range } from '../../ledger/range-commands.js'
import { network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function rules(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('100.92.93.0/24'))
  const ip = (n: number) => `100.92.93.${n}`
  const open = script.runAndGetId(range(networkId, ip(10), ip(19)))
  const phones = script.runAndGetId(range(networkId, ip(20), ip(29)))
  const all = [
    rule('phones', {
      match: { vendor_class: ['phone*'], not_mac: ['02-AA-*'], arch: [7] },
      settings: { lease_time: 7200, router: ip(21), options: [{ code: 43, hex: '01FF' }] },
      ranges: [phones],
    }),
    rule('strangers', { match: { known: false }, deny: true }),
  ]
  const sharesWireWith = ['100.92.91.0/24', '100.92.99.1']
  script.run(serve(networkId, { rangeIds: [open, phones], rules: all, sharesWireWith }))
  script.expectRefusal('invalid', serve(networkId, { rangeIds: [open] }))
  script.run(lease(1, ip(10), { networkId }))
  script.restart()
  script.expectRefusal('invalid', lease(2, ip(21), { networkId }))
  script.expectRefusal('holder-differs', lease(1, ip(20), { networkId, seconds: 7200 }))
  script.run(lease(1, ip(20), { networkId, seconds: 7200, isMoving: true }))
  script.expectRefusal('address-taken', lease(2, ip(10), { networkId }))
}
