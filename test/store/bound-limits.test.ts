// SQLite compiles a statement again for each run if its limit is a bare parameter. `LIMIT +?` means the same, and is
// compiled once.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { t } from '../support/tap.js'

const STORE = join('src', 'store')

t.test('no statement of the store has a bare parameter as its limit', async t => {
  const files = readdirSync(STORE, { recursive: true, encoding: 'utf8' }).filter(name =>
    name.endsWith('.ts'),
  )
  const having = (pattern: RegExp): string[] =>
    files.filter(name => pattern.test(readFileSync(join(STORE, name), 'utf8')))
  t.ok(having(/LIMIT \+\?/).length > 0, 'the statements were found')
  t.same(having(/LIMIT [?@:]/), [], 'write LIMIT +? instead')
})
