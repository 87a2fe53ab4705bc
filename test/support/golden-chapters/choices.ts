// Part of the script for the golden log: the ledger chooses the network (command version 17).
import { ANY_NETWORK, type Command } from '../../../src/ledger/index.js'
import { allocate, childNetwork, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function choices(script: GoldenScript): void {
  const made = (cidr: string, ...tags: string[]) =>
    script.runAndGetId(network(cidr, { tags: ['site=Köln Süd', ...tags] }))
  const container = made('10.93.0.0/16', 'status=container')
  const ids = [
    made('10.93.2.0/30'),
    made('10.93.1.0/30'),
    made('10.93.0.0/30', 'status=deprecated'),
  ]
  const among = { ids: [], filter: { ...ANY_NETWORK, site: 'köln-süd', parentId: container } }
  const anywhere = { ...allocate(0), among }
  script.run({
    ...allocate(0),
    among: { ids, filter: null },
    holder: 'vm',
    facts: { owner: 'Zoë' },
  })
  script.restart()
  script.run({ ...anywhere, holder: 'vm' })
  script.run({ type: 'bulk', steps: [anywhere, anywhere, anywhere] })
  script.expectRefusal('networks-full', anywhere)
  const inContainer = { among: { ids: [container], filter: null } }
  script.expectRefusal('no-network-matches', { ...allocate(0), ...inContainer })
  script.run({ ...childNetwork(0, 24), ...inContainer } as Command)
  // With a warning.
  script.run(allocate(container))
}
