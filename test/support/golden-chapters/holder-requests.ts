// Part of the script for the golden log: what holders requested outlasts changes of the plan (command version 21).
import { keep, take, takeNetwork } from '../../ledger/holder-commands.js'
import { merge, split } from '../../ledger/reshaping.js'
import { HOUR_MS, network, release } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function holderRequests(script: GoldenScript): void {
  const site = script.runAndGetId(network('100.119.0.0/16'))
  const lan = script.runAndGetId(takeNetwork('shop/lan', site, 24))
  script.run(take('shop/web', lan, { ip: '100.119.0.200' }, { ttlMs: HOUR_MS }))
  script.run(take('shop/web', site))
  script.run(take('host/app', site, { count: 1 }, { facts: { holderOrigin: 'machine-1' } }))
  script.run(split(lan, 25))
  const read = script.entries.length
  script.restart()
  script.run(take('shop/web', lan, { count: 1 }, { permanent: true }))
  script.run(takeNetwork('shop/lan', site, 24))
  script.run(keep('shop/', read))
  script.run(merge(lan + 1, lan))
  script.run(takeNetwork('shop/lan', site, 24))
  script.run(take('shop/web', lan))

  const vip = { ip: '100.119.9.9' }
  const facts = { shared: true }
  const id = script.runAndGetId(take('vip/lease', site, vip, { facts, ttlMs: HOUR_MS }))
  script.run(take('vip/fixed', site, vip))
  script.wait(1000)
  script.run({ ...release(id), holder: 'vip/fixed' })
  script.expectRefusal('invalid', { ...release(id), holder: 'vip/fixed' })
  script.run({ ...release(id), holder: 'vip/lease' })
}
