// Paging through active reservations, by id and by expiry time.

import { ActiveReservations } from '../../../src/store/reads/active-reservations.js'
import { SqliteRows } from '../../../src/store/rows.js'
import { openEmptyDatabase } from '../../support/empty-state.js'
import { reservationRow } from '../../support/ledger-rows-reservations.js'
import { ids } from '../../support/ledger-rows-samples.js'
import { t } from '../../support/tap.js'

t.test('each page continues after the previous one', async t => {
  const db = openEmptyDatabase()
  const rows = new SqliteRows(db)
  const expiryTimes = [50, null, 10, 30, 30]
  for (const [at, expiresMs] of expiryTimes.entries())
    rows.insertReservation(reservationRow({ id: at + 1, first: BigInt(at), expiresMs }))
  const reservations = new ActiveReservations(db)
  // ending(untilMs, last row of the previous page, limit) lists reservations by expiry, soonest first.
  t.strictSame(ids(reservations.expiringPage(100, null, 2)), [3, 4])
  t.strictSame(ids(reservations.expiringPage(100, { expiresMs: 30, id: 4 }, 9)), [5, 1])
  t.strictSame(ids(reservations.expiringPage(30, null, 9)), [3, 4, 5])
  t.strictSame(ids(reservations.page({ afterId: 0, limit: 3 })), [1, 2, 3])
  t.strictSame(ids(reservations.page({ afterId: 3, limit: 3 })), [4, 5])
  db.close()
})
