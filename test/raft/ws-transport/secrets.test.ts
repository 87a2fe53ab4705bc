// Links while the cluster's secret changes.
import { t } from '../../support/tap.js'
import {
  commits,
  heartbeat,
  isConnected,
  SECRET,
  startNode,
  startPair,
  type TestNode,
  until,
} from './link-support.js'

const NEW = Buffer.from('the new secret of this cluster')

async function untilBothHear(one: TestNode, two: TestNode, commit: number): Promise<void> {
  await until(() => {
    one.transport.send(2, [heartbeat(1, 2, commit)])
    two.transport.send(1, [heartbeat(2, 1, commit)])
    return commits(one).includes(commit) && commits(two).includes(commit)
  })
}

t.test('a second secret is accepted, but proves nothing', async t => {
  const one = await startNode(t, { nodeId: 1 })
  const two = await startNode(t, { nodeId: 2, secret: NEW })
  one.transport.useSecrets({ secret: SECRET, also: NEW })
  one.dialPeers(two)
  two.dialPeers(one)
  await until(() => isConnected(two, 1) && one.transport.isSecretRefused)
  t.match(one.transport.links, [{ outgoing: false }])
  t.notOk(two.transport.isSecretRefused, 'the acceptor has answered with the secret that matched')
})

t.test('a link lasts until the secret that proved it is dropped', async t => {
  const [one, two] = await startPair(t)
  one.transport.onStream = () => {}
  const stream = await two.transport.openStream(1, 'snapshot')
  stream.on('error', () => {})
  for (const { transport } of [one, two]) transport.useSecrets({ secret: SECRET, also: NEW })
  for (const { transport } of [one, two]) transport.useSecrets({ secret: NEW, also: SECRET })
  await untilBothHear(one, two, 1)
  t.same([one.lostPeers, two.lostPeers, stream.readyState], [[], [], stream.OPEN])

  one.transport.useSecrets({ secret: NEW })
  await until(() => stream.readyState === stream.CLOSED && two.lostPeers.length > 0)
  await untilBothHear(one, two, 2)
})

t.test('a node that has only the dropped secret is put out', async t => {
  const [one, two] = await startPair(t)
  one.transport.useSecrets({ secret: NEW })
  await until(() => one.transport.isSecretRefused && two.transport.isSecretRefused)
  t.match(one.transport.links, [{ outgoing: false, incoming: false }])
})
