// Streams the addresses that DNS records and hosts' DHCP settings refer to, for the ledger's index in memory.
import { recordTypes, type StoredReference } from '../ledger/index.js'
import type { Database } from './open.js'

const PAGE_ROWS = 1000

type RecordRaw = [vrfId: number, ip: string, id: number]
type HostKey = [ip: string, networkId: number, id: number]

export function* readReferences(db: Database): Generator<StoredReference> {
  yield* readOfRecords(db)
  yield* readOfHosts(db)
}

function* readOfRecords(db: Database): Generator<StoredReference> {
  const select = db
    .prepare(
      `SELECT vrf_id, data, dns_records.id FROM dns_records NOT INDEXED CROSS JOIN zones ON zones.id = zone_id
       WHERE dns_records.id > ? AND type IN (?, ?) ORDER BY dns_records.id LIMIT ${PAGE_ROWS}`,
    )
    .raw()
  const types = [recordTypes.codeOf('A'), recordTypes.codeOf('AAAA')]
  for (let afterId: number | undefined = 0; afterId !== undefined;) {
    const page = select.all(afterId, ...types) as RecordRaw[]
    for (const [vrfId, ip] of page) yield [vrfId, ip]
    afterId = page[PAGE_ROWS - 1]?.[2]
  }
}

function* readOfHosts(db: Database): Generator<StoredReference> {
  const key = 'ip, host_servers.network_id, host_servers.id'
  const select = db
    .prepare(
      `SELECT vrf_id, ${key} FROM host_servers CROSS JOIN claims NOT INDEXED USING (id)
       WHERE (${key}) > (?, ?, ?) ORDER BY ${key} LIMIT ${PAGE_ROWS}`,
    )
    .raw()
  for (let after: HostKey = ['', 0, 0]; ;) {
    const page = select.all(...after) as [vrfId: number, ...HostKey][]
    for (const [vrfId, ...hostKey] of page) {
      yield [vrfId, hostKey[0]]
      after = hostKey
    }
    if (page.length < PAGE_ROWS) return
  }
}
