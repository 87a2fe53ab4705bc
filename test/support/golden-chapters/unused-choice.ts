// Part of the script for the golden log: automatic choice picks only what nothing uses (command version 21).
import { ANY_NETWORK } from '../../../src/ledger/index.js'
import { allocate, childNetwork, network, release } from '../../ledger/world.js'
import { record, zone } from '../../ledger/zone-commands.js'
import type { GoldenScript } from '../golden-script.js'

export function unusedChoice(script: GoldenScript): void {
  const parentId = script.runAndGetId(network('100.101.232.0/24', { tags: ['site=unused'] }))
  script.run(zone('unused.example'))
  script.run(record('old', 'A', '100.101.232.2', 'unused.example'))
  script.run(record('nas', 'A', '100.101.232.9', 'unused.example'))
  const id = script.runAndGetId(network('100.101.232.8/29'))
  script.run(childNetwork(parentId, 29))

  const among = { ids: [], filter: { ...ANY_NETWORK, site: 'unused' } }
  const hostId = script.runAndGetId({ ...allocate(0), among })
  script.run({ type: 'bulk', steps: [release(hostId), allocate(id)] })
  const seenId = script.runAndGetId(allocate(id))
  const sightings = [{ ip: '100.101.232.10', mac: null, source: 'ping' }] as const
  script.run({ type: 'sightings.record', vrf: 'default', sightings, scanned: [] })
  script.run(release(seenId))
  script.run(allocate(id, { count: 3 }))
  script.expectRefusal('no-space', allocate(id))
}
