// Tests the walk itself: it must find each planted bug, and name the rule that the bug breaks.
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { t } from '../../../support/tap.js'
import { plantedBugs } from './planted-bugs.js'

const BUG_MS_MAX = 1_200_000
const extension = import.meta.url.endsWith('.ts') ? 'ts' : 'js'
const main = fileURLToPath(new URL(`walk-with-bug.${extension}`, import.meta.url))

// Each bug has its own time limit, because all of them together can exceed the file's limit on a busy machine.
t.setTimeout(0)

for (const { name, finding } of plantedBugs)
  t.test(`${name} is found`, async t => {
    const { stdout, stderr } = spawnSync(process.execPath, [...process.execArgv, main, name], {
      encoding: 'utf8',
      timeout: BUG_MS_MAX,
    })
    t.comment(/^again: .*/m.exec(stdout)?.[0])
    t.match(/^FOUND .*/m.exec(stdout)?.[0], finding, name, { stderr })
  })
