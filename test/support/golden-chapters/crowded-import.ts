// Part of the script for the golden log: an import whose batches end by what they read (command version 18).
import { BATCH_READS_VERSION, PART_STEPS_MAX, stepText } from '../../../src/ledger/index.js'
import { hostsIn } from '../../ledger/import-samples.js'
import { subnet } from '../../ledger/office.js'
import { zone } from '../../ledger/zone-commands.js'
import type { GoldenScript } from '../golden-script.js'
import { create, finish } from './short-imports.js'

export function crowdedImport(script: GoldenScript): void {
  const uid = 'crowded'
  const hosts = hostsIn('10.93', PART_STEPS_MAX - 2).map(host => ({ ...host, hostname: 'same' }))
  const commands = [
    subnet('10.93.0.0/22'),
    zone('crowded.example', { networks: ['10.93.0.0/22'] }),
    ...hosts,
  ]
  create(
    script,
    uid,
    commands.map((command, row) => stepText({ row, command }, BATCH_READS_VERSION)),
  )
  script.run({ type: 'import.apply', uid })
  finish(script, uid, 'applied')
}
