// Files that hang for many clients do not occupy the threads of libuv's pool that the Raft log needs.
import { execFileSync } from 'node:child_process'
import { rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Daemon, projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { leaderAmong, startCluster, temporaryDirectory } from '../cluster-of-three.js'
import { canFailCalls } from '../disk-faults/faulty-disk.js'
import { allocate, call, createNetwork } from '../http.js'
import { until } from '../until.js'

/** For each node. This is far more than the pool has threads. */
const CLIENTS = 100
const WRITES = 20
/** A node reads this file for each request. */
const FILE = 'favicon-32x32.png'
const skip = canFailCalls ? false : 'needs Linux and cc'

/** @returns the environment in which opening `FILE` waits for as long as `holdFile` exists */
function holdingOpens(folder: string, holdFile: string): Record<string, string> {
  const library = join(folder, 'hold-opens.so')
  const source = join(projectRoot(), 'test', 'system', 'main-thread', 'hold-opens.c')
  execFileSync('cc', ['-shared', '-fPIC', '-o', library, source])
  // Calls through io_uring would bypass the library.
  return { LD_PRELOAD: library, OPENS_MATCH: FILE, OPENS_HOLD: holdFile, UV_USE_IO_URING: '0' }
}

t.test('a cluster commits while files hang for hundreds of clients', { skip }, async t => {
  const folder = temporaryDirectory(t)
  const holdFile = join(folder, 'held')
  // A node must overrule this size, with which two files that hang would stop the log.
  const environment = { ...holdingOpens(folder, holdFile), UV_THREADPOOL_SIZE: '2' }
  const { daemons, urls } = await startCluster(
    t,
    ({ options }) => new Daemon({ ...options, environment }),
  )
  const { url } = await leaderAmong(daemons)
  const network = await createNetwork(url, '10.0.0.0/24')

  writeFileSync(holdFile, '')
  const downloads = urls.flatMap(nodeUrl =>
    Array.from({ length: CLIENTS }, () =>
      call(nodeUrl, `/docs/${FILE}`, { timeoutMs: 120_000 }).then(({ status }) => status, String),
    ),
  )
  await until('files hang', () => statSync(holdFile).size >= 2 * urls.length)
  for (let count = 0; count < WRITES; count++) await allocate(url, { network_id: network.id })
  t.equal(await Promise.race([...downloads, 'waiting']), 'waiting', 'the files still hang')

  rmSync(holdFile)
  t.strictSame(new Set(await Promise.all(downloads)), new Set([200]), 'every client gets its file')
})
