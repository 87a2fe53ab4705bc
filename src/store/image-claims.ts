// Reads all claims (live or held allocations) at startup, for the ledger's in-memory structures. SQLite aggregates each
// page into one columnar row, because returning a million rows with two blobs each takes several times as long.
import {
  ADDRESS_BYTES,
  addressAt,
  allocationKinds,
  allocationStatuses,
  type LedgerImage,
} from '../ledger/index.js'
import { assert } from '../lib/index.js'
import type { Database } from './open.js'

const PAGE_ROWS = 2000

type Claim = ReturnType<LedgerImage['claims']> extends Iterable<infer Item> ? Item : never
/** `ids` and `others` (a list of `ExtraFields`) are JSON; `firsts` holds the start addresses, concatenated. */
type Page = { readonly ids: string; readonly firsts: Buffer | null; readonly others: string }
/** Extra fields for any claim other than a single live untagged address. `last` is hex, or null if equal to `first`. */
type ExtraFields = readonly [
  id: number,
  last: string | null,
  kind: number,
  status: number,
  tags: readonly string[],
]

const NO_EXTRA_FIELDS: ExtraFields = [0, null, 0, 0, []]

/** Pages by (network, address), which is unique because claims in a network never overlap. */
export function* readClaims(db: Database): Generator<Claim> {
  const nextNetwork = db
    .prepare<[number], number | null>('SELECT min(network_id) FROM claims WHERE network_id > ?')
    .pluck()
  const nextPage = db.prepare<[number, Uint8Array], Page>(
    `SELECT json_group_array(id) AS ids, CAST(group_concat(first, '') AS BLOB) AS firsts,
       json_group_array(json_array(id, iif(last = first, NULL, hex(last)), kind, status, json(tags)))
         FILTER (WHERE last <> first OR kind <> 0 OR status <> 0 OR tags <> '[]') AS others
     FROM (SELECT id, first, last, kind, status, tags FROM claims INDEXED BY claims_by_address
           WHERE network_id = ? AND first > ? ORDER BY first LIMIT ${PAGE_ROWS})`,
  )
  let networkId = nextNetwork.get(-1)
  let after: Uint8Array = Buffer.alloc(0)
  while (typeof networkId === 'number') {
    const page = nextPage.get(networkId, after) as Page
    const claims = unpack(networkId, page)
    yield* claims
    if (page.firsts !== null && claims.length === PAGE_ROWS)
      after = page.firsts.subarray(-ADDRESS_BYTES)
    else [networkId, after] = [nextNetwork.get(networkId), Buffer.alloc(0)]
  }
}

function unpack(networkId: number, page: Page): Claim[] {
  const { firsts } = page
  if (firsts === null) return []
  const ids: number[] = JSON.parse(page.ids)
  const extras: ExtraFields[] = JSON.parse(page.others)
  assert(firsts.length === ids.length * ADDRESS_BYTES, 'an address blob has 16 bytes')
  let nextExtra = 0
  return ids.map((id, index) => {
    const extra =
      extras[nextExtra]?.[0] === id ? (extras[nextExtra++] as ExtraFields) : NO_EXTRA_FIELDS
    const first = addressAt(firsts, index * ADDRESS_BYTES)
    return {
      id,
      networkId,
      first,
      last: extra[1] === null ? first : BigInt(`0x${extra[1]}`),
      kind: allocationKinds.nameOf(extra[2]),
      status: allocationStatuses.nameOf(extra[3]),
      tags: extra[4],
    }
  })
}
