// Tests that an allocation read as JSON is the one that its columns give.
import * as fc from 'fast-check'
import { connect } from '../../src/store/open.js'
import {
  ALLOCATION_COLUMNS,
  ALLOCATION_JSON,
  type AllocationRaw,
  allocationFromJson,
  allocationFromRaw,
  allocationToRaw,
} from '../../src/store/tables/allocation-row.js'
import { t } from '../support/tap.js'

const pieces = [...'"\\/\0\x01\x1f\x7f\n\t []{}1é\u2028\uffff办', '😀', '\ud800', '\udc00', 'null']
const text = fc.array(fc.constantFrom(...pieces), { maxLength: 5 }).map(all => all.join(''))
const number = fc.maxSafeNat()
const place = fc.constantFrom(4 as const, 6 as const).chain(family => {
  const address = fc.bigInt(0n, 2n ** (family === 4 ? 32n : 128n) - 1n)
  return fc
    .tuple(address, fc.option(address, { freq: 2 }))
    .map(([first, last]) => ({ family, first, last: last ?? first }))
})
const details = fc.record({
  ...{ mac: fc.option(text), formerMacs: fc.array(text), deviceType: fc.option(text) },
  ...{ location: fc.option(text), customFields: fc.dictionary(text, text) },
  ...{ allocatedBy: fc.option(number), releaseReason: fc.option(text), host: fc.constant(null) },
})
const fields = fc.record({
  ...{ id: number, networkId: number, vrfId: number, revision: number, creatorId: number },
  kind: fc.constantFrom('address', 'run', 'block'),
  status: fc.constantFrom('allocated', 'released', 'expired'),
  ...{ prefixLength: fc.option(fc.nat(128)), blockId: fc.option(number) },
  ...{ hostname: fc.option(text), description: fc.option(text), owner: fc.option(text) },
  ...{ tags: fc.array(text), holders: fc.array(text), details: fc.option(details) },
  ...{ allocatedMs: number, expiresMs: fc.option(number) },
  ...{ releasedMs: fc.option(number), heldUntilMs: fc.option(number) },
})

t.test('both ways of reading a row give the same allocation', async t => {
  const db = connect(':memory:')
  t.teardown(() => void db.close())
  // As in the real table, whole numbers are stored as integers.
  const isText = /hostname|description|owner|mac|tags|details|holders/
  const columns = ALLOCATION_COLUMNS.split(',')
  const types = columns.map(column => `${column} ${isText.test(column) ? 'TEXT' : 'INT'}`)
  db.exec(`CREATE TABLE claims (${types.join()})`)
  const insert = db.prepare(`INSERT INTO claims VALUES (${columns.map(() => '?').join()})`)
  for (const [where, rest] of await fc.sample(fc.tuple(place, fields), { numRuns: 500, seed: 3 }))
    insert.run(allocationToRaw({ ...where, ...rest }))
  const select = (what: string) => db.prepare(`SELECT ${what} FROM claims ORDER BY rowid`)
  t.strictSame(
    (select(ALLOCATION_JSON).pluck().all() as string[]).map(allocationFromJson),
    (select(ALLOCATION_COLUMNS).raw().all() as AllocationRaw[]).map(allocationFromRaw),
  )
})
