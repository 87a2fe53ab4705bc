// `ipam check` on damaged sightings and scans.

import { checkColumns } from '../../../src/store/check/check-columns.js'
import { Findings } from '../../../src/store/check/findings.js'
import type { OpenStoreOptions } from '../../../src/store/index.js'
import { IN_MEMORY, openState } from '../../../src/store/open-state.js'
import { t } from '../../support/tap.js'

t.test('a sighting without its VRF and a scan without its network are found', async t => {
  const db = await openState({ directory: IN_MEMORY, cachePagesBytes: 1 << 20 } as OpenStoreOptions)
  t.teardown(() => void db.close())
  db.exec('INSERT INTO sightings VALUES (7, 4, zeroblob(16), NULL, 0, 1, 1)')
  db.exec('INSERT INTO scans VALUES (9, 1, 1)')
  const findings = new Findings()
  t.notOk(checkColumns(db, findings))
  t.match(findings.list, [{ message: /sighting .* in VRF 7/ }, { message: /scan of network 9/ }])
})
