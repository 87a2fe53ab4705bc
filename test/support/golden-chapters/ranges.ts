// Part of the script for the golden log: ranges, and addresses outside every network (command version 10).
import { anywhere, inRange, openRun, range } from '../../ledger/range-commands.js'
import {
  allocate,
  childNetwork,
  deleteNetwork,
  network,
  pool,
  release,
  restore,
} from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function ranges(script: GoldenScript): void {
  const id = script.runAndGetId(network('172.28.0.0/24', { holdHours: 24 }))
  const target = { id, ifRevision: null }
  const run = script.runAndGetId(allocate(id, { count: 3 }, { hostname: 'scope' }))
  const details = { name: 'printers', tags: ['site=a'], customFields: { floor: 2 } }
  const printers = script.runAndGetId({ ...range(id, '172.28.0.4', '172.28.0.140'), details })
  script.run({
    type: 'transaction',
    steps: [openRun(run), inRange(run), inRange(run), inRange(run)],
  })
  script.expectRefusal('range-full', inRange(run))
  script.expectRefusal('run-is-open', restore(run))
  script.run(allocate(id))
  script.run(childNetwork(id, 28))
  script.expectRefusal('range-in-the-way', range(id, '172.28.0.140', '172.28.0.141'))
  script.expectRefusal('range-in-the-way', pool('ranged', '172.28.0.0/24'))
  script.expectRefusal('range-in-the-way', { type: 'network.split', ...target, prefixLength: 25 })
  script.run({
    type: 'range.update',
    id: printers,
    ifRevision: null,
    set: { first: '172.28.0.130' },
  })
  script.run({ type: 'network.split', ...target, prefixLength: 25 })
  script.run(inRange(printers))
  script.run({ type: 'range.delete', id: run, ifRevision: null })
  script.expectRefusal('range-not-found', inRange(run))
}

export function outsideNetworks(script: GoldenScript): void {
  const released = script.runAndGetId(anywhere('198.18.0.0'))
  script.run(anywhere('198.18.1.7'))
  script.run(anywhere('2001:db8:28::1'))
  script.run(inRange(script.runAndGetId(range(null, '198.18.1.20', '198.18.1.29'))))
  script.expectRefusal('claim-in-the-way', network('198.18.0.0/24'))
  script.run(release(released))
  script.restart()
  script.run(restore(released))
  script.expectRefusal(
    'network-in-use',
    deleteNetwork(script.runAndGetId(network('198.18.1.0/24'))),
  )
}
