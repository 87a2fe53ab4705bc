// Runs random command sequences (`histories`) on two ledgers, one stored in SQLite and one in memory (`World`), and
// compares the results.
import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import { Ledger, type Request } from '../../src/ledger/index.js'
import { isDeep, runs } from '../support/depth.js'
import { t } from '../support/tap.js'
import { History } from './history.js'
import { histories } from './model-requests.js'
import { openSqliteRows } from './open-sqlite-rows.js'
import { GENESIS, World } from './world.js'

t.test('on SQLite the ledger gives the same results and history as in memory', async t => {
  let entries = 0
  await fc.assert(
    fc.property(histories, steps => {
      const world = new World(false)
      const sqlite = openSqliteRows()
      let ledger = new Ledger(sqlite.rows)
      const send = (request: Request) => {
        const expected = world.apply(request)
        // Simulate a restart: load a new ledger from the database. `load` is a generator that must be run to its end.
        if (entries % 5 === 0) {
          ledger = new Ledger(sqlite.rows)
          for (const _slice of ledger.load(sqlite.image())) void _slice
        }
        entries += 1
        const actual = ledger.execute(request, { revision: world.revision, timeMs: world.timeMs })
        if (!isDeepStrictEqual(actual, expected))
          t.strictSame(actual, expected, request.command.type)
      }
      send(world.request(GENESIS))
      new History(world, send).play(steps)
      t.strictSame(sqlite.changes(), world.rows.changes())
      sqlite.close()
    }),
    runs(40),
  )
  if (isDeep) t.ok(entries > 500)
})
