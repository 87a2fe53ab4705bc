// Part of the script for the golden log: a deleted network has hosts with another site's label (command version 20).
import { deleteWithContents } from '../../ledger/deletion-commands.js'
import { allocate, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function hostsOfOtherSites(script: GoldenScript): void {
  const id = script.runAndGetId(network('198.19.62.0/24', { tags: ['site=hosting'] }))
  for (const site of ['hosting', 'visiting', 'visiting'])
    script.run({ ...allocate(id), tags: [`site=${site}`] })
  script.run(deleteWithContents(id))
}
