// Tests that every test named in test/raft/known-bugs.md exists.
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'

t.test('every test that the list of known bugs names exists', async t => {
  const root = projectRoot()
  const rows = readFileSync(join(root, 'test/raft/known-bugs.md'), 'utf8').match(/^\| [A-Z].*$/gm)
  t.equal(rows?.length, 30, 'a row for each bug')
  let namedCount = 0
  for (const row of rows ?? []) {
    // A file in backticks, then the titles of its tests in quotes.
    for (const [, file = '', names = ''] of row.matchAll(
      /`(test\/[^`]+)`: ("[^"]+"(?:, "[^"]+")*)/g,
    )) {
      t.ok(existsSync(join(root, file)), `${file} is there`)
      const text = readFileSync(join(root, file), 'utf8')
      for (const [, name = ''] of names.matchAll(/"([^"]+)"/g)) {
        t.ok(text.includes(`'${name}'`), `${file} has a test "${name}"`)
        namedCount++
      }
    }
    t.match(row, /`test\//, `"${row.split(' | ')[0]?.slice(2)}" names a test`)
  }
  t.ok(namedCount >= 30, 'at least one test per bug')
})
