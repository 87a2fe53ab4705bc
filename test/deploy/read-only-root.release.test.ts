// Tests a node and its commands where only the data directory can be written, as under Compose and Kubernetes.
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { call } from '../system/http.js'
import { until } from '../system/until.js'
import { cannotRunContainers, startContainer } from './container.js'

/** SQLite sorts in a file what exceeds the search index's cache of 16 MiB: 62,000 of the longest names do. */
const LONG_NAME = Array(4).fill('a'.repeat(63)).join('.')
const BULK = { requests: 155, steps: 400 }

t.test('a node with a read-only root', { skip: cannotRunContainers() }, async t => {
  const [data, backups] = [temporaryDirectory(t), temporaryDirectory(t)]
  const [port] = await freePorts(1)
  const url = `http://127.0.0.1:${port}`
  const run = (args: readonly string[], variables = {}) =>
    startContainer(t, {
      command: ['ipam', ...args],
      environment: { IPAM_LISTEN: `127.0.0.1:${port}`, IPAM_AUTH_CORE: 'open', ...variables },
      mounts: ['--bind', data, '/data', '--ro-bind', backups, '/backups'],
    })
  const serve = async (variables = {}) => {
    const node = run(['serve'], variables)
    await until('the node is ready', async () => (await call(url, '/readyz')).status === 200)
    return node
  }
  const post = (path: string, body: unknown) => call(url, path, { method: 'POST', body })
  const allocate = () => post('/api/v1/allocations', { network_id: 'net-1', hostname: 'needle' })
  const search = () =>
    until('the index is no longer being built', async () => {
      const answer = await call(url, '/api/v1/search?q=needle')
      // On a busy machine the request runs out of time before the index can say so.
      const { reason = '' } = answer.body as { reason?: string }
      return !['search-not-ready', 'timeout'].includes(reason) && answer
    })

  let node = await serve({ SQLITE_TMPDIR: '/tmp' })
  await post('/api/v1/networks', { cidr: '10.0.0.0/16' })
  await allocate()

  await t.test('a backup to standard output is tried, and checks and restores', async t => {
    const backup = run(['backup', '-', '--server', url])
    writeFileSync(join(backups, 'backup'), (await backup.ended).output)
    t.match(backup.log(), 'it would restore')
    t.match(await run(['check', '/backups/backup']).ended, { code: 0 })
    const restore = run(['restore', '/backups/backup', '--data-dir', '/data/restored'])
    t.match(await restore.ended, { code: 0 })
    t.match(await run(['check', '--data-dir', '/data/restored']).ended, { code: 0 })
  })

  await t.test('an index that cannot write its temporary files is reported', async t => {
    const step = { allocate: { network_id: 'net-1', hostname: LONG_NAME } }
    const steps = Array.from({ length: BULK.steps }, () => step)
    for (let sent = 0; sent < BULK.requests; sent++) {
      const { status, body } = await post('/api/v1/allocations/bulk', { steps })
      if (status !== 201) throw new Error(JSON.stringify(body))
    }
    const cause = 'SQLITE_IOERR_GETTEMPPATH'
    t.match(await search(), { status: 503, body: { reason: 'search-failed', error: cause } })
    t.match(await call(url, '/readyz'), {
      status: 200,
      body: new RegExp(`^\\[!\\]search failed: .*${cause}.*\nready$`, 'm'),
    })
    t.match((await call(url, '/metrics')).body, /^ipam_search_index_failed(\{.*\})? 1$/m)
    await until('the log has the cause', () =>
      /"error".*GETTEMPPATH.*index failed/.test(node.log()),
    )
    t.match(await allocate(), { status: 201 })
  })

  await node.kill()
  const leftovers = ['.ipam-check-a1b2c3', 'raft.check-a1b2c3', 'etilqs_0123456789abcdef']
  for (const name of leftovers) mkdirSync(join(data, name))
  node = await serve()

  await t.test('a start removes temporary files, and nothing else', async t => {
    const names = readdirSync(data)
    for (const name of leftovers) t.notOk(names.includes(name), name)
    t.ok(names.includes('restored'))
  })

  await t.test('by default the index is built in the data directory', async t => {
    const { status, body } = await search()
    t.equal(status, 200)
    t.match(JSON.stringify(body), '"10.0.0.1"')
    t.notMatch((await call(url, '/readyz')).body, 'search')
    t.match((await call(url, '/metrics')).body, /^ipam_search_index_failed(\{.*\})? 0$/m)
  })
})
