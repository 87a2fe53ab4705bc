// The file `secret` in a data directory, once the node has a `secret_file`.
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { deleteCopyOfSecret } from '../../../src/node/secrets/own-secret.js'
import { t } from '../../support/tap.js'

const OWN = 'the secret that the node has made'
const OTHER = 'a secret from somewhere else'

t.test('it is deleted only if it is a copy of a configured secret', async t => {
  const directory = t.testdir()
  const path = join(directory, 'secret')
  for (const [what, pair, mainName, isKept] of [
    ['a copy of the main one', { main: OWN, also: null }, 'cluster.secret', false],
    ['a copy of the second one', { main: OTHER, also: OWN }, 'cluster.secret', false],
    ['an older secret', { main: OTHER, also: null }, 'cluster.secret', true],
    ['the secret_file itself', { main: OWN, also: null }, 'secret', true],
  ] as const) {
    const main = join(directory, mainName)
    writeFileSync(path, `${OWN}\n`)
    writeFileSync(main, `${pair.main}\n`)
    if (pair.also !== null) writeFileSync(`${main}.also`, `${pair.also}\n`)
    await deleteCopyOfSecret(directory, pair, { main, also: `${main}.also` })
    t.equal(existsSync(path), isKept, what)
  }
})
