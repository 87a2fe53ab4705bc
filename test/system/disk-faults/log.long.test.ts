// Whichever call fails while the Raft log is opened, the log keeps all its entries.
import { execFile } from 'node:child_process'
import { realpathSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { temporaryDirectory } from '../cluster-of-three.js'
import { canFailCalls, compileLibrary, FaultyDisk } from './faulty-disk.js'

const SWEEP = join(projectRoot(), 'dist/test/system/disk-faults/sweep-log.js')

t.test('each call fails in turn', { skip: !canFailCalls && 'needs Linux and cc' }, async t => {
  const folder = realpathSync(temporaryDirectory(t))
  const paths = [compileLibrary(folder), join(folder, 'data'), join(folder, 'orders')] as const
  const { environment: env } = new FaultyDisk(...paths, null)
  const { stdout } = await promisify(execFile)(process.execPath, [SWEEP, ...paths], { env })
  t.ok(Number(stdout) > 200, `the entries survive ${stdout.trim()} faults`)
})
