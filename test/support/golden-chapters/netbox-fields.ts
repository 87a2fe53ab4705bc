// Part of the script for the golden log: kept masks, and the fields of aggregates and scopes (command version 21).
import { aggregateText } from '../../../src/ledger/index.js'
import { updateSubnet } from '../../ledger/office.js'
import { range } from '../../ledger/range-commands.js'
import { allocate, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function netboxFields(script: GoldenScript): void {
  const id = script.runAndGetId(network('100.97.93.0/24'))
  script.run(allocate(id))
  script.run(range(id, '100.97.93.8', '100.97.93.9'))
  const inner = script.runAndGetId(network('100.97.93.0/28'))
  script.run(allocate(inner))
  script.restart()
  script.run({ type: 'network.delete', id: inner, ifRevision: null, toParent: true })

  const shared = script.runAndGetId(network('100.97.94.0/24'))
  const aggregate = aggregateText({ description: 'Block', tags: ['core'], customFields: {} })
  script.run(updateSubnet(shared, { tags: ['rir=ripe', 'site=hq'], aggregate, scopeSite: 'hq' }))
  script.restart()
  script.run({ type: 'network.delete', id: shared, ifRevision: null, keepsAggregate: true })
}
