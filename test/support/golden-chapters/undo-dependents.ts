// Part of the script for the golden log: an undo keeps the parent and scope of a network that stays (command version 19).
import type { ImportCommand } from '../../../src/ledger/index.js'
import { network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

const uid = 'c0b1ed000002'
const vrf = 'default'
const subnet = { gateway: null, vlanId: null, location: null, customFields: {} }
const subnets = ['198.19.12.0/24', '198.19.13.0/24']
const networks = ['198.19.12.0/22', ...subnets].map(
  (cidr): ImportCommand => ({
    type: 'subnet.create',
    vrf,
    cidr,
    description: null,
    tags: [],
    subnet,
  }),
)
const scopes = subnets.map(
  (cidr): ImportCommand => ({ type: 'scope.place', vrf, cidr, ranges: [], settings: {} }),
)

function partOf(commands: readonly ImportCommand[], firstRow: number) {
  const steps = commands.map((command, index) => ({ row: firstRow + index, command }))
  return { uid, rows: '', steps: JSON.stringify(steps) }
}

export function undoDependents(script: GoldenScript): void {
  const runToItsEnd = (type: 'import.apply' | 'import.undo') => {
    script.run({ type, uid })
    for (let now = script.import(uid); now?.state.endsWith('ing'); now = script.import(uid))
      script.run({ type: 'import.advance', uid, part: now.part, step: now.step })
  }
  const counts = { partCount: 2, stepCount: networks.length + scopes.length }
  script.run({ type: 'import.create', name: null, about: '{}', ...counts, ...partOf(networks, 0) })
  script.run({ type: 'import.fill', part: 1, ...partOf(scopes, networks.length) })
  runToItsEnd('import.apply')
  script.runAndGetId(network('198.19.12.128/25'))
  runToItsEnd('import.undo')
}
