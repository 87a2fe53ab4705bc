// The size of libuv's thread pool that a node asks for.

import { passwordHasherDefaults } from '../../src/auth/password-hasher.js'
import { sizeThreadPool } from '../../src/cli/local/size-thread-pool.js'
import { POOL_THREADS } from '../../src/lib/concurrency/thread-pool.js'
import { t } from '../support/tap.js'

function sizeFor(asked: string | undefined): number {
  const environment: NodeJS.ProcessEnv = { UV_THREADPOOL_SIZE: asked }
  sizeThreadPool(environment)
  return Number(environment.UV_THREADPOOL_SIZE)
}

t.test('the thread pool has room for all of its users at once', async t => {
  const sum = Object.values(POOL_THREADS).reduce((all: number, count: number) => all + count, 0)
  t.equal(sizeFor(undefined), sum)
  t.equal(POOL_THREADS.passwords, passwordHasherDefaults.runningMax)
})

t.test('the environment can enlarge the thread pool, but not shrink it', async t => {
  const needed = sizeFor(undefined)
  for (const asked of ['', '0', '1', '-1', 'many', '1e3']) t.equal(sizeFor(asked), needed, asked)
  t.equal(sizeFor('64'), 64)
})
