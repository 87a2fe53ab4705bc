// Part of the script for the golden log: a copy stops at a taken target, and prepares a scope (command version 18).
import type { ImportCommand } from '../../../src/ledger/index.js'
import { deleteNetwork, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

const UID = 'c0b1ed000001'
const place = { vrf: 'default', cidr: '198.19.8.0/24' }
const customFields = { dhcp_option_224: 'ab'.repeat(600) }
const steps: readonly ImportCommand[] = [
  {
    type: 'subnet.create',
    ...place,
    description: null,
    tags: [],
    subnet: { gateway: '198.19.8.1', vlanId: null, location: null, customFields },
    isCopyTarget: true,
  },
  { type: 'scope.place', ...place, ranges: [], settings: { dhcp_lease_time: 3600 } },
]

export function copies(script: GoldenScript): void {
  const runToItsEnd = (type: 'import.apply' | 'import.undo') => {
    script.run({ type, uid: UID })
    for (let now = script.import(UID); now?.state.endsWith('ing'); now = script.import(UID))
      script.run({ type: 'import.advance', uid: UID, part: now.part, step: now.step })
  }
  const text = JSON.stringify(steps.map((command, row) => ({ row, command })))
  const counts = { partCount: 1, stepCount: steps.length }
  script.run({
    type: 'import.create',
    uid: UID,
    name: null,
    about: '{}',
    ...counts,
    rows: '',
    steps: text,
  })
  const inTheWay = script.runAndGetId(network('198.19.8.128/25'))
  runToItsEnd('import.apply')
  script.run(deleteNetwork(inTheWay))
  runToItsEnd('import.apply')
  runToItsEnd('import.undo')
}
