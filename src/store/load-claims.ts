// Reads claims (live or held allocations) in bulk: all at startup, and a network's to reshape it. SQLite aggregates each
// page into one row, because returning a million rows with two blobs each takes several times as long. Consecutive
// addresses that are alike become one item, so most rows need no object and no bigint.
import {
  ADDRESS_BYTES,
  addressAt,
  allocationKinds,
  allocationStatuses,
  type LoadedClaims,
} from '../ledger/index.js'
import { assert } from '../lib/index.js'
import type { Database } from './open.js'
import { textToTags } from './tables/tags-text.js'

const PAGE_ROWS = 2000
/** Sorts after every address. */
const END = Buffer.alloc(ADDRESS_BYTES + 1, 0xff)
const START = Buffer.alloc(0)

/**
 * `firsts` holds the start addresses, concatenated. `lines` has a line for each: the tags, which are a JSON array, and
 * for anything but a live single address also `<tab>kind<tab>status<tab>last`. `last` is hex, or empty if equal to `first`.
 */
type Page = { readonly firsts: Buffer | null; readonly lines: string | null }

export function* readClaims(db: Database): Generator<LoadedClaims> {
  const nextNetwork = db
    .prepare<[number], number | null>('SELECT min(network_id) FROM claims WHERE network_id > ?')
    .pluck()
  const claimsIn = prepareStretches(db, 'tags')
  for (let id = nextNetwork.get(-1); typeof id === 'number'; id = nextNetwork.get(id))
    yield* claimsIn(id)
}

/**
 * Pages by address, which is unique because claims in a network never overlap.
 * @param tags `no tags` leaves them out, so that they end no stretch
 */
export function prepareStretches(
  db: Database,
  tags: 'tags' | 'no tags',
): (networkId: number) => Generator<LoadedClaims> {
  const rows = 'claims INDEXED BY claims_by_address WHERE network_id = ? AND first > ?'
  // Finding the end in the index first is quicker than aggregating over a subquery with a limit.
  const pageEnd = db
    .prepare<[number, Buffer], Buffer>(
      `SELECT first FROM ${rows} ORDER BY first LIMIT 1 OFFSET ${PAGE_ROWS - 1}`,
    )
    .pluck()
  const tagsSql = tags === 'tags' ? 'tags' : `'[]'`
  const readPage = db.prepare<[number, Buffer, Buffer], Page>(
    `SELECT CAST(group_concat(first, '') AS BLOB) AS firsts,
       group_concat(CASE WHEN kind = 0 AND status = 0 AND last = first THEN ${tagsSql}
         ELSE concat_ws('\t', ${tagsSql}, kind, status, iif(last = first, '', hex(last))) END, '\n') AS lines
     FROM ${rows} AND first <= ?`,
  )
  return function* (networkId) {
    for (let after: Buffer | undefined = START; after !== undefined;) {
      const end: Buffer | undefined = pageEnd.get(networkId, after)
      yield* unpack(networkId, readPage.get(networkId, after, end ?? END) as Page)
      after = end
    }
  }
}

function unpack(networkId: number, { firsts, lines: text }: Page): LoadedClaims[] {
  if (firsts === null || text === null) return []
  const lines = text.split('\n')
  assert(firsts.length === lines.length * ADDRESS_BYTES, 'a claim has one address and one line')
  const words = new DataView(firsts.buffer, firsts.byteOffset, firsts.length)
  const claims: LoadedClaims[] = []
  let fields: string[] = []
  for (let start = 0, end = 1; start < lines.length; start = end++) {
    const line = lines[start] as string
    if (line !== lines[start - 1]) fields = line.split('\t')
    const [tags = '', kindCode = '0', statusCode = '0', last = ''] = fields
    const kind = allocationKinds.nameOf(Number(kindCode))
    if (kind === 'address' && last === '')
      while (lines[end] === line && followsPrevious(words, end * ADDRESS_BYTES)) end++
    const first = addressAt(firsts, start * ADDRESS_BYTES)
    const count = end - start
    claims.push({
      networkId,
      first,
      last: last !== '' ? BigInt(`0x${last}`) : count === 1 ? first : first + BigInt(count - 1),
      count,
      kind,
      status: allocationStatuses.nameOf(Number(statusCode)),
      tags: textToTags(tags),
    })
  }
  return claims
}

/** Whether the address at that byte is the one before it plus one. A carry out of the last word just ends a run. */
function followsPrevious(words: DataView, offset: number): boolean {
  const previous = offset - ADDRESS_BYTES
  return (
    words.getUint32(offset + 12) === words.getUint32(previous + 12) + 1 &&
    words.getUint32(offset + 8) === words.getUint32(previous + 8) &&
    words.getUint32(offset + 4) === words.getUint32(previous + 4) &&
    words.getUint32(offset) === words.getUint32(previous)
  )
}
