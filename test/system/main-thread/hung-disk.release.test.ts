// While an fsync of the state hangs, writes wait without blocking the event loop, and the write-ahead log stays bounded.
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import type { Test } from 'tap'
import { copyEmptyStateTo } from '../../support/empty-state.js'
import { projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { temporaryDirectory } from '../cluster-of-three.js'
import { canFailCalls } from '../disk-faults/faulty-disk.js'
import { SyncWatch } from './sync-watch.js'

const WAL_BYTES_MAX = 16 << 10
const PROGRAM = join(projectRoot(), 'dist', 'test', 'system', 'main-thread', 'held-store.js')
const skip = canFailCalls ? false : 'needs Linux and cc'

/** @returns what the program has printed */
async function runHeldStore(t: Test, scenario: 'reset' | 'checkpoint'): Promise<string> {
  const [folder, directory] = [temporaryDirectory(t), temporaryDirectory(t)]
  copyEmptyStateTo(directory)
  const watch = new SyncWatch(folder)
  const env = { ...watch.environment, SYNCS_HOLD: join(folder, 'held') }
  const args = [PROGRAM, scenario, directory, String(WAL_BYTES_MAX)]
  const printed = await new Promise<string>((resolve, reject) => {
    const options = { env, timeout: 120_000, killSignal: 'SIGKILL' } as const
    // The program ends by killing itself.
    execFile(process.execPath, args, options, (error, stdout) =>
      stdout === '' ? reject(error) : resolve(stdout),
    )
  })
  t.same(watch.takeSyncedFiles(), [], 'the main thread has synced nothing')
  return printed
}

t.test('entries and previews wait for a reset of the log, and reads do not', { skip }, async t => {
  t.strictSame(JSON.parse(await runHeldStore(t, 'reset')), {
    during: { finished: [], abandoned: 'TimeoutError', network: 1 },
    finished: ['entry', 'preview'],
    appliedIndex: 3,
  })
})

t.test('entries wait for a checkpoint once the log is far over its limit', { skip }, async t => {
  const { during, walBytes } = JSON.parse(await runHeldStore(t, 'checkpoint'))
  t.equal(during.isPaused, true)
  t.equal(during.durableIndex, 0, 'nothing counts as durable before its fsync has returned')
  t.ok(during.walBytes > 2 * WAL_BYTES_MAX, 'entries do not wait earlier')
  t.ok(walBytes <= 2 * WAL_BYTES_MAX, 'the next reset shortens the file')
})
