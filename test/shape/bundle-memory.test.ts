// The source text of the bundle stays in the memory of every node.
import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'

// One wide character makes V8 store the whole source with two bytes per character, which costs a node 5 MB.
// esbuild escapes such characters in strings, but not in regular expressions: write them there as \uXXXX.
t.test('the code that a node keeps in memory is ASCII', async t => {
  for (const name of ['commands.cjs', 'node.cjs', 'raft-worker.cjs']) {
    const source = readFileSync(join(projectRoot(), 'dist/program', name), 'utf8')
    t.same(source.match(/\P{ASCII}.{0,40}/gu) ?? [], [], name)
  }
})

t.test('a trial restore loads a small share of the code of a node', async t => {
  const sizeOf = (name: string): number => statSync(join(projectRoot(), 'dist/program', name)).size
  t.ok(sizeOf('trial.cjs') < sizeOf('node.cjs') / 4)
})
