// Finds the allocations that may answer a DNS question. It is asked thousands of times a second, so it takes one
// statement and few columns where `NameRows` takes two and all. In the SQL, status 0 is live and kind 0 an address.
import { bytesToAddress, families, PUBLISHERS_MAX, type Publisher } from '../../ledger/index.js'
import type { Database } from '../open.js'
import type { Reads } from './reads.js'

type Raw = [
  vrfId: number,
  family: number,
  first: Uint8Array,
  hostname: string,
  fields: string | null,
]

/** Only few hosts have them. For the places of the custom fields and `ttlZoneId`, see `detailsToRaw`. */
const NAME_FIELDS = `iif(instr(details, '"dns_'), json_extract(details, '$[2]', '$[18]'), NULL)`
const NAMED = `SELECT vrf_id, family, first, hostname, ${NAME_FIELDS} FROM claims INDEXED BY claims_by_name
  WHERE status = 0 AND kind = 0 AND name_key = ?`

export function publisherReader(db: Database): Reads['publishersNamed'] {
  const statement = db.prepare(`${NAMED} UNION ALL ${NAMED} LIMIT ${PUBLISHERS_MAX + 1}`).raw()
  return (key, otherKey) => (statement.all(key, otherKey) as Raw[]).map(publisherFromRaw)
}

function publisherFromRaw([vrfId, family, first, hostname, fields]: Raw): Publisher {
  return {
    vrfId,
    family: families.nameOf(family),
    first: bytesToAddress(first),
    hostname,
    kind: 'address',
    status: 'allocated',
    details: fields === null ? null : detailsOf(fields),
  }
}

function detailsOf(fields: string): NonNullable<Publisher['details']> {
  const [customFields, ttlZoneId] = JSON.parse(fields)
  return ttlZoneId === null ? { customFields } : { customFields, ttlZoneId }
}
