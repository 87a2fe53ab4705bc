// Golden log commands for applying and undoing imports, for splitting, merging, resizing and moving networks in use,
// and for named numbers (command version 7).
import { type Command, type ImportCommand, PART_STEPS_MAX } from '../../../src/ledger/index.js'
import { subnet } from '../../ledger/office.js'
import { allocate, network, number, numberPool, release } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

/**
 * An import is stored in parts. In each, `steps` are the commands to run and `rows` is text for display, which the
 * ledger ignores, as it does `about`. `import.fill` adds a part. `import.advance` runs the next steps, and does nothing
 * unless the import is at the given part and step.
 */
export function imports(script: GoldenScript, { admin }: ScriptUsers): void {
  const uid = '5f0c1a2b3c4d'
  const host = (at: number): ImportCommand => ({
    ...{
      type: 'allocation.create',
      vrf: 'default',
      place: { ip: `10.57.${at >> 7}.${1 + (at & 127)}` },
    },
    ...{ hostname: `host-${at}`, facts: { owner: 'ann' } },
  })
  const createSubnet = subnet('10.57.0.0/22', { gateway: '10.57.3.1' }) as ImportCommand
  const hosts = Array.from({ length: PART_STEPS_MAX + 20 }, (_, at) => host(at))
  const steps = (commands: readonly ImportCommand[], from: number) =>
    JSON.stringify(commands.map((command, at) => ({ row: from + at, command })))
  const asAdmin = script.signedIn(admin, 'update')
  const header = { uid, name: 'plan.csv', about: '{}', partCount: 2, stepCount: hosts.length + 2 }
  const firstPart = { rows: 'a', steps: steps([createSubnet, ...hosts], 0) }
  script.run({ type: 'import.create', ...header, ...firstPart }, asAdmin)
  script.expectRefusal('import-state', { type: 'import.apply', uid }, asAdmin)
  script.run(
    { type: 'import.fill', uid, part: 1, rows: 'b', steps: steps([host(0)], 900) },
    asAdmin,
  )
  script.expectRefusal('import-not-found', { type: 'import.apply', uid })
  script.run({ type: 'import.apply', uid }, asAdmin)
  const advance = (part: number, step: number) =>
    script.run({ type: 'import.advance', uid, part, step })
  advance(0, 0)
  script.restart()
  advance(0, 0)
  advance(0, PART_STEPS_MAX)
  advance(1, 0)
  script.run({ type: 'import.undo', uid }, script.signedIn(admin, 'update'))
  // During an undo, `part` is the number of parts left.
  advance(2, 0)
  advance(1, 0)
  script.run({ type: 'import.delete', uid }, script.signedIn(admin, 'update'))
}

/** Command version 8: a pool with a block, a CIDR reserved for another user, and a link-local gateway. */
export function importedPrefixes(script: GoldenScript): void {
  const [uid, vrf, poolCidr] = ['6a1d2b3c4d5e', 'default', '2001:db8:59::/48']
  const commands: readonly ImportCommand[] = [
    { ...subnet(poolCidr), pool: { name: 'imported', strategy: 'sparse', description: null } },
    { type: 'block.place', vrf, network: poolCidr, cidr: '2001:db8:59::/56' },
    { type: 'block.place', vrf, network: poolCidr, cidr: '2001:db8:59::/60' },
    subnet('2001:db8:59:1::/64', { gateway: 'fe80::1' }),
    { type: 'reservation.add', vrf, uid, cidr: '2001:db8:59:100::/56', holder: 'left' },
  ]
  const steps = JSON.stringify(commands.map((command, row) => ({ row, command })))
  const header = { uid, name: null, about: '{}', partCount: 1, stepCount: commands.length }
  script.run({ type: 'import.create', ...header, rows: '', steps })
  script.run({ type: 'import.apply', uid })
  script.run({ type: 'import.advance', uid, part: 0, step: 0 })
  script.restart()
}

/** Splits, merges, resizes and moves a network. `left-outside` refuses a change that would strand an allocation. */
export function networkReshaping(script: GoldenScript): void {
  const anyRevision = { ifRevision: null }
  const id = script.runAndGetId(subnet('10.58.0.0/24', { gateway: '10.58.0.1', vlanId: 30 }))
  const neighbor = script.runAndGetId(network('10.58.1.0/24'))
  script.run(allocate(id, { ip: '10.58.0.200' }))
  const inside = script.runAndGetId(allocate(id, { first: '10.58.0.120', last: '10.58.0.130' }))
  const reshape = (command: object) => ({ ...anyRevision, ...command }) as Command
  script.expectRefusal('left-outside', reshape({ type: 'network.split', id, prefixLength: 25 }))
  script.run(release(inside))
  script.run(reshape({ type: 'network.split', id, prefixLength: 25 }))
  const other = script.runAndGetId(allocate(neighbor, { ip: '10.58.1.9' }))
  script.run(reshape({ type: 'network.merge', id, others: [neighbor] }))
  script.expectRefusal(
    'left-outside',
    reshape({ type: 'network.resize', id, cidr: '10.58.0.0/24' }),
  )
  script.run(release(other))
  script.run(reshape({ type: 'network.resize', id, cidr: '10.58.0.0/24' }))
  script.run({ type: 'vrf.create', name: 'moved', description: null })
  script.run(reshape({ type: 'network.move', id, vrf: 'moved' }))
}

export function namedNumbers(script: GoldenScript): void {
  const vlans = {
    kind: 'vlan',
    format: null,
    administrator: null,
    rangeStart: 1,
    rangeEnd: 9,
  } as const
  script.run(numberPool('named', vlans))
  script.run({ ...number('named', '3'), name: 'web' })
  script.run({ type: 'transaction', steps: [{ ...number('named'), name: 'db' }] })
  script.run({ type: 'number.release', pool: 'named', value: '3', ifRevision: null })
}
