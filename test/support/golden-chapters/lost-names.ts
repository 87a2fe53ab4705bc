// Part of the script for the golden log: warnings of CNAME records whose target disappears (command version 20).
import { deleteWithContents } from '../../ledger/deletion-commands.js'
import { allocate, network, release } from '../../ledger/world.js'
import { deleteRecord, record, rename, zone } from '../../ledger/zone-commands.js'
import type { GoldenScript } from '../golden-script.js'

const ZONE = 'lost-names.example'
const CIDR = '198.19.60.0/24'

export function lostNames(script: GoldenScript): void {
  const networkId = script.runAndGetId(network(CIDR))
  const host = (hostname: string): number =>
    script.runAndGetId(allocate(networkId, { count: 1 }, { hostname }))
  script.run(zone(ZONE, { networks: [CIDR] }))
  const first = host('erp-1')
  const second = host('erp-1')
  host('shop-1')
  const link = script.run(record('erp', 'CNAME', `erp-1.${ZONE}`, ZONE))
  script.run(record('sap', 'CNAME', `erp.${ZONE}`, ZONE))
  script.run(record('shop', 'CNAME', `shop-1.${ZONE}`, ZONE))
  // The second host keeps the name, so only the commands after this one warn.
  script.run(release(first))
  script.restart()
  script.run(rename(second, 'erp-2'))
  if (link.type === 'record') script.run(deleteRecord(link.record.id, ZONE))
  script.run(deleteWithContents(networkId))
}
