// Pools beside the route distinguishers and targets of VRFs.
import type { Command } from '../../../src/ledger/index.js'
import { number, numberPool, releaseNumber } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

function vrf(name: string, customFields: { [field: string]: string }): Command {
  return { type: 'vrf.create', name, description: null, details: { customFields } }
}

export function vrfNumbers(script: GoldenScript): void {
  const commands: readonly Command[] = [
    vrf('golden-bank', { rd: '064999:1', import_targets: '64999:1 64999:02' }),
    numberPool('golden-rds', { kind: 'rd', administrator: '64999', rangeStart: 1 }),
    numberPool('golden-rts', { administrator: '64999', rangeStart: 1 }),
    number('golden-rds'),
    number('golden-rts'),
    number('golden-rts', '64999:1'),
    number('golden-rts', '64999:2'),
    releaseNumber('golden-rts', '64999:1'),
    { ...releaseNumber('golden-rts', '64999:2'), fromVrfs: true },
    number('golden-rts'),
  ]
  for (const command of commands) script.run(command)
}
