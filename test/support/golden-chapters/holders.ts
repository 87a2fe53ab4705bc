// Part of the script for the golden log: holders of every kind, a shared address and a clean-up (command version 11).
import { keep, letGo, take, takeNetwork } from '../../ledger/holder-commands.js'
import { block, HOUR_MS, network, number, numberPool, pool } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function holders(script: GoldenScript): void {
  const site = script.runAndGetId(network('100.90.0.0/16'))
  script.run(pool('held', '100.91.0.0/24'))
  script.run(numberPool('held', { administrator: '64998' }))
  const lan = script.runAndGetId(takeNetwork('ci/lan', site, 24))
  const steps = [
    takeNetwork('ci/lan', site, 24),
    take('ci/lan', lan, { count: 1 }, { ttlMs: HOUR_MS }),
    block('held', 30, { holder: 'ci/link' }),
    { ...number('held'), holder: 'ci/lan' },
  ]
  script.run({ type: 'transaction', steps })
  script.restart()
  script.wait(1000)
  script.run({ type: 'transaction', steps })
  script.expectRefusal('holder-differs', take('ci/lan', lan, { count: 2 }))
  script.expectRefusal('invalid', take('dhcp/a', lan))

  const vip = { ip: '100.90.0.200' }
  script.run(take('vrrp/a', lan, vip, { facts: { shared: true } }))
  script.run(take('vrrp/b', lan, vip))
  script.run(network('100.90.0.192/26'))
  script.run(take('vrrp/b', lan))
  script.run(letGo('vrrp/a', { networkId: lan, ...vip }))
  script.expectRefusal('holder-differs', takeNetwork('ci/lan', site, 25))

  const read = script.entries.length
  script.run(take('ci/late', site))
  script.run(keep('ci/', read, { keep: ['ci/link'] }))
  script.run(letGo('ci/link', { pool: 'held' }))
}
