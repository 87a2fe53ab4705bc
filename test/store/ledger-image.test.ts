// Loading a large plan yields while the networks are read, and reads each of them once.
import type { LedgerImage } from '../../src/ledger/index.js'
import { loadLedger, readLedgerImage } from '../../src/store/ledger-image.js'
import { openSerializedDatabase } from '../../src/store/open.js'
import { emptyImage } from '../../src/store/open-state.js'
import { RecordTable } from '../../src/store/records/record-table.js'
import { storedTables } from '../../src/store/records/stored-tables.js'
import { networkRow } from '../support/ledger-rows-samples.js'
import { t } from '../support/tap.js'

t.test('networks are read a thousand at a time', async t => {
  const db = openSerializedDatabase(emptyImage(), 1 << 20)
  t.teardown(() => void db.close())
  const networks = new RecordTable(db, storedTables.networks)
  for (let n = 1; n <= 2001; n++)
    networks.save(networkRow({ id: 2 * n, family: 4, first: BigInt(n << 8), prefixLength: 24 }))
  const idsOf = (image: LedgerImage) => image.networks.map(({ id }) => id).join()
  let loadedIds = ''
  function* load(image: LedgerImage): Generator<void, void, void> {
    loadedIds = idsOf(image)
    yield
  }
  t.equal([...loadLedger({ load }, db)].length, 3, 'two full pages, and the ledger itself')
  t.equal(loadedIds, idsOf(readLedgerImage(db)))
})
