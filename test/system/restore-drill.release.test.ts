// A restore elsewhere, with the configuration of the real cluster, must not disturb that cluster.
import { rmSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { Daemon, dataDirectoryOf, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, startCluster } from './cluster-of-three.js'
import { call } from './http.js'
import { runIpam } from './run-ipam.js'
import { until } from './until.js'

t.test('a restored node dials no former member, even when it adds a node with that id', async t => {
  const { daemons, directory } = await startCluster(t)
  const original = daemons[0] as Daemon
  const { body } = await call(original.url, '/api/v1/cluster/status')
  const { members } = body as { members: { addr: string }[] }
  const formerPorts = members.map(({ addr }) => Number(addr.split(':')[1]))
  const [newPort = 0, ownPort] = await freePorts(2)
  const args = [...original.options.args, '--peer-listen', `127.0.0.1:${ownPort}`]
  const restored = new Daemon({ ...original.options, args })
  killOnTeardown(t, [restored])
  const backup = join(directory, 'the.backup')
  t.match(await runIpam('backup', backup, '--no-check', '--server', restored.url), { code: 0 })
  await Promise.all(daemons.map(daemon => daemon.end('SIGKILL')))

  const dialedPorts: number[] = []
  for (const port of [...formerPorts, newPort]) {
    const server = createServer(socket => {
      dialedPorts.push(port)
      socket.destroy()
    }).listen(port, '127.0.0.1')
    t.teardown(() => server.close())
  }
  rmSync(dataDirectoryOf(restored), { recursive: true })
  t.match(await runIpam('restore', backup, '--data-dir', dataDirectoryOf(restored)), { code: 0 })
  restored.start()
  await restored.ready()
  const add = ['cluster', 'add', '2', `127.0.0.1:${newPort}`, '--no-wait']
  t.match(await runIpam(...add, '--server', restored.url), { code: 0 })
  await until('it has tried several times', () => dialedPorts.length >= 4)
  t.same([...new Set(dialedPorts)], [newPort])
})
