// A node checks a state that an earlier release left. If it is damaged, the node says so and goes on serving.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { readIdentity, replaceIdentity } from '../../../src/raft/index.js'
import { openDatabase } from '../../../src/store/open.js'
import { Daemon, freePorts } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { killOnTeardown, logOf, temporaryDirectory } from '../../system/cluster-of-three.js'
import { allocate, call, createNetwork } from '../../system/http.js'
import { until } from '../../system/until.js'

/** A stopped node with two allocations, as an earlier release leaves it. */
async function olderNode(t: Test) {
  const folder = temporaryDirectory(t)
  const [data, [port]] = [join(folder, 'data'), await freePorts(1)]
  const url = `http://127.0.0.1:${port}`
  const args = ['--port', `${port}`, '--data-dir', data]
  const daemon = new Daemon({ url, args, logFile: join(folder, 'log') })
  killOnTeardown(t, [daemon])
  const start = () => {
    daemon.start()
    return daemon.ready()
  }
  await start()
  const { id } = await createNetwork(url, '10.0.0.0/24')
  await Promise.all([allocate(url, { network_id: id }), allocate(url, { network_id: id })])
  await daemon.end('SIGTERM')
  const stored = await readIdentity(data)
  if (stored === null) throw new Error('the node has an identity')
  const { isStateSound, ...identity } = stored
  t.ok(isStateSound, 'a new directory needs no check')
  await replaceIdentity(data, identity)
  const attention = async () => {
    const { body } = await call(url, '/api/v1/cluster/status')
    return (body as { attention: { code: string }[] }).attention.map(({ code }) => code)
  }
  return { daemon, data, url, start, attention }
}

t.test('a sound state is checked once', async t => {
  const { daemon, data, start, attention } = await olderNode(t)
  await start()
  await until('it is checked', () => logOf(daemon).includes('has passed its check'))
  t.notOk((await attention()).includes('damaged'))
  t.match(readFileSync(join(data, 'identity.json'), 'utf8'), '"isStateSound": true')
})

t.test('a gap is reported in the log and the status, at every start', async t => {
  const { daemon, data, url, start, attention } = await olderNode(t)
  openDatabase(join(data, 'state/0-0/state.db'), { mode: 'write', cacheBytes: 1 << 20 })
    .exec('DELETE FROM claims WHERE id = 1')
    .close()
  for (let run = 0; run < 2; run++) {
    await start()
    await until('the status says so', async () => (await attention()).includes('damaged'))
    t.equal((await call(url, '/readyz')).status, 200)
    await allocate(url, { network_id: 'net-1' })
    await daemon.end('SIGTERM')
  }
  t.match(logOf(daemon), /allocation 1 is missing.*the state of this node is damaged/)
})
