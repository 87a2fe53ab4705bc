// Part of the script for the golden log: promises to DHCP clients, and warnings (command version 13).
import { type Allocation, type Command, PROMISE_VERSION } from '../../../src/ledger/index.js'
import { client, lease, promise, serve, withMac } from '../../ledger/dhcp-commands.js'
import { range } from '../../ledger/range-commands.js'
import { deleteNetwork, expire, HOUR_MS, network, release, renew } from '../../ledger/world.js'
import { foundingCommand } from '../golden-recorder.js'
import type { GoldenScript } from '../golden-script.js'

const ip = (n: number) => `100.93.0.${n}`

/** It raises the version to 13, with a scope and static addresses from before. */
export function promises(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('100.93.0.0/24'))
  const rangeId = script.runAndGetId(range(networkId, ip(100), ip(109)))
  const settings = { rangeIds: [rangeId], leaseSeconds: 3600 }
  const fix = (n: number, at = n) => script.runAndGetId(withMac(n, ip(at), { networkId }))
  const run = (command: Command) => (script.run(command) as { allocation: Allocation }).allocation
  script.run(serve(networkId, settings))
  const [unrecorded, printer] = [fix(1), fix(2)]
  const upgrade = { ...foundingCommand, members: [] }
  script.run(upgrade, { version: PROMISE_VERSION })
  script.restart()
  script.run(release(unrecorded))
  script.expectRefusal('address-taken', withMac(9, ip(1), { networkId }))
  script.run({ ...withMac(9, ip(1), { networkId }), force: true })

  const wire = { addresses: [ip(109)], wires: [`${ip(109)}/24`], relays: [], allAnswer: [] }
  script.run({ type: 'dhcp.wires', nodeId: 1, ...wire, canProbe: true })
  script.run(serve(networkId, { ...settings, pingCheck: true }))
  script.expectRefusal('invalid', lease(3, ip(109), { networkId }))
  script.run(lease(2, ip(100), { networkId }))
  script.run(promise(printer, 2, 7200))
  script.run({
    type: 'allocation.update',
    id: printer,
    ifRevision: null,
    set: { mac: client(4).mac },
  })
  const [, latest] = run(promise(printer, 4, 600)).details?.promises ?? []
  const giveUp = { type: 'dhcp.give-up', id: printer, mac: client(4).mac } as const
  script.expectRefusal('invalid', { ...giveUp, untilMs: 0 })
  script.run({ ...giveUp, untilMs: latest?.untilMs ?? 0 })
  script.run(renew(printer, 1000))
  script.run(expire())

  const inRange = fix(5, 101)
  script.run(promise(inRange, 5, 3600))
  script.run(release(inRange))
  script.run({ ...release(run(lease(5, ip(101), { networkId })).id), force: true })
  const inner = script.runAndGetId(network('100.93.0.32/28'))
  const inside = script.runAndGetId(withMac(6, ip(33), { networkId: inner }))
  script.run(promise(inside, 6, 3600))
  script.run(release(inside))
  script.expectRefusal('lease-in-the-way', deleteNetwork(inner))
  script.run({ type: 'dhcp.resume', networkId })
  const review = { type: 'access.review', linkedUserIds: [1], providerTtlMs: HOUR_MS } as const
  script.run({ ...review, stoppedWebhookIds: [1] })
  script.run({ ...review, stoppedWebhookIds: [] })
  script.wait(3 * HOUR_MS)
  script.run(expire())
  script.run(lease(7, ip(102), { networkId }))
  script.run(deleteNetwork(inner))
}
