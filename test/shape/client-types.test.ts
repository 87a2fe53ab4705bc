// Tests that the console gets types from the client, and no code: the client needs Node.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { transformSync } from 'esbuild'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { inspectShape } from './inspect.js'

t.test('the console may not import the client itself', async t => {
  const text = "import { Client } from '../client/index.js'"
  t.match(inspectShape(new Map([['src/web/planted.ts', text]])), [
    /src\/web may not import src\/client /,
  ])
})

t.test('src/client/types, which it may import, has no value', async t => {
  const folder = join(projectRoot(), 'src', 'client', 'types')
  for (const name of readdirSync(folder))
    t.equal(transformSync(readFileSync(join(folder, name)), { loader: 'ts' }).code, '', name)
})
