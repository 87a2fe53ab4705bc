// A mistyped directory must not be mistaken for a damaged node.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { vacuumDirectory } from '../../../src/node/offline/vacuum-directory.js'
import { temporaryDirectory } from '../../store/support.js'
import { t } from '../../support/tap.js'

t.test('a directory with unrelated files is refused with advice to check the path', async t => {
  const directory = temporaryDirectory(t)
  writeFileSync(join(directory, 'notes.txt'), '')
  await t.rejects(vacuumDirectory(directory, { isDryRun: true }), /Check --data-dir\.$/)
})
