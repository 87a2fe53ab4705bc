// Part of the script for the golden log: an undo leaves import reservations to a host that stays, and removes a host
// whose change was undone (command version 20).
import type { ImportCommand } from '../../../src/ledger/index.js'
import { allocate, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

const uid = 'c0b1ed000003'
const vrf = 'default'
const prefixes = ['198.19.40', '198.19.41']

export function undoReservations(script: GoldenScript): void {
  const runToItsEnd = (type: 'import.apply' | 'import.undo'): void => {
    script.run({ type, uid })
    for (let now = script.import(uid); now?.state.endsWith('ing'); now = script.import(uid))
      script.run({ type: 'import.advance', uid, part: now.part, step: now.step })
  }
  const describe = (id: number, description: string | null): void => {
    script.run({ type: 'allocation.update', id, ifRevision: null, set: { description } })
  }
  const networkIds = prefixes.map(prefix => script.runAndGetId(network(`${prefix}.0/24`)))
  // The import's hosts get the two ids after this one.
  const lastId = script.runAndGetId(allocate(networkIds[0] as number))
  const commands = [
    ...prefixes.map(
      (prefix): ImportCommand => ({
        type: 'allocation.create',
        vrf,
        place: { ip: `${prefix}.10` },
      }),
    ),
    ...prefixes.map(
      (prefix): ImportCommand => ({
        type: 'address.keep',
        vrf,
        ip: `${prefix}.2`,
        reason: 'router',
      }),
    ),
  ]
  const steps = JSON.stringify(commands.map((command, row) => ({ row, command })))
  const counts = { partCount: 1, stepCount: commands.length }
  script.run({ type: 'import.create', uid, name: null, about: '{}', rows: '', steps, ...counts })
  runToItsEnd('import.apply')
  describe(lastId + 1, 'stays')
  describe(lastId + 2, 'changed back')
  describe(lastId + 2, null)
  runToItsEnd('import.undo')
}
