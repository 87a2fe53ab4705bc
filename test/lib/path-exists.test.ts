// Only "no such file" means that there is none.
import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { pathExists } from '../../src/lib/index.js'
import { readOrCreateOwnSecret } from '../../src/node/index.js'
import { t } from '../support/tap.js'

t.test('an error is not taken for a missing file', async t => {
  const directory = t.testdir({ file: '' })
  t.equal(pathExists(join(directory, 'file')), true)
  t.equal(pathExists(join(directory, 'none')), false)
  t.equal(pathExists(join(directory, 'file', 'inside')), false)
  symlinkSync('secret', join(directory, 'secret'))
  t.throws(() => pathExists(join(directory, 'secret')), /ELOOP/)
  await t.rejects(readOrCreateOwnSecret(directory), /ELOOP/, 'so no new secret replaces the old')
})
