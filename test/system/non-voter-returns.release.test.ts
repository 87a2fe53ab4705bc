// Tests with real processes that a non-voter finds its cluster although no voter that it knew is left.
import { runClusterCommand } from '../support/cluster-command.js'
import { type Daemon, makeCluster } from '../support/processes.js'
import { t } from '../support/tap.js'
import {
  killOnTeardown,
  prepareJoiningNode,
  statusOf,
  temporaryDirectory,
} from './cluster-of-three.js'
import { stateHashes } from './cluster-queries.js'
import { createNetwork } from './http.js'

t.test('a non-voter returns after every voter was replaced', async t => {
  const directory = temporaryDirectory(t)
  const daemons = await makeCluster({ directory, nodes: 1 })
  const founder = daemons[0] as Daemon
  const branch = await prepareJoiningNode({ directory, daemons }, 2)
  const successor = await prepareJoiningNode({ directory, daemons }, 3)
  const all = [founder, branch.daemon, successor.daemon]
  killOnTeardown(t, all)
  for (const daemon of all) daemon.start()
  await founder.ready()
  await runClusterCommand(founder.url, ['add', '2', branch.peerAddress, '--no-vote'])
  await branch.daemon.ready()
  await branch.daemon.end('SIGKILL')

  await runClusterCommand(founder.url, ['add', '3', successor.peerAddress])
  await successor.daemon.ready()
  await runClusterCommand(successor.daemon.url, ['remove', '1'])
  await founder.end('SIGKILL')
  await createNetwork(successor.daemon.url, '10.1.0.0/24')

  branch.daemon.start()
  await branch.daemon.ready()
  await createNetwork(branch.daemon.url, '10.2.0.0/24')
  t.equal((await statusOf(branch.daemon.url)).leader_id, 3)
  t.equal(new Set(await stateHashes([branch.daemon.url, successor.daemon.url])).size, 1)
})
