// A second process with a member's id: a copy is refused, and a restart or a move is not.
import { connect, createServer, type Socket } from 'node:net'
import type { Test } from 'tap'
import { t } from '../../support/tap.js'
import {
  commits,
  HOST,
  heartbeat,
  isConnected,
  type NodeSetup,
  startNode,
  type TestNode,
  until,
} from './link-support.js'

/** @param runId also names its address, as the refusals show it */
function startProcess(t: Test, nodeId: number, runId: string, setup: Partial<NodeSetup> = {}) {
  return startNode(t, { nodeId, identity: { runId, raftAddress: `${runId}:5001` }, ...setup })
}

async function link(one: TestNode, two: TestNode): Promise<void> {
  one.dialPeers(two)
  two.dialPeers(one)
  await until(() => isConnected(one, two.nodeId) && isConnected(two, one.nodeId))
}

const isCalledCopy = (node: TestNode): boolean =>
  node.refused.some(({ refusal, by }) => refusal.code === 'copy' && by === 'them')

/** Forwards to a port. After `cut`, the connections so far carry nothing and are never closed. */
async function startWire(t: Test, toPort: () => number) {
  const sockets: Socket[] = []
  const server = createServer(near => {
    const far = connect({ host: HOST, port: toPort() })
    for (const socket of [near, far]) sockets.push(socket.on('error', () => {}))
    near.pipe(far).pipe(near)
  })
  await new Promise<void>(resolve => server.listen(0, HOST, resolve))
  t.teardown(() => {
    for (const socket of sockets) socket.destroy()
    server.close()
  })
  const { port } = server.address() as { port: number }
  const cut = (): void => {
    for (const socket of sockets) socket.unpipe().pause()
  }
  return { raftAddress: `${HOST}:${port}`, cut }
}

t.test('a copy is refused while the member answers, and the member notices nothing', async t => {
  const one = await startProcess(t, 1, 'one')
  const two = await startProcess(t, 2, 'two')
  await link(one, two)
  const copy = await startProcess(t, 2, 'copy')
  copy.dialPeers(one)
  await until(() => isCalledCopy(copy))
  t.same(one.transport.refusedCopies, [
    { nodeId: 2, memberAddress: 'two:5001', copyAddress: 'copy:5001' },
  ])
  copy.transport.send(1, [heartbeat(2, 1, 666)])
  two.transport.send(1, [heartbeat(2, 1, 7)])
  await until(() => commits(one).length > 0)
  t.same([commits(one), one.events, one.lostPeers], [[7], ['2 connected'], []])

  await two.transport.close()
  await until(() => !isConnected(one, 2))
  copy.refused.length = 0
  await until(() => isCalledCopy(copy))
  t.notOk(
    one.accepted.some(({ runId }) => runId === 'copy'),
    'nor is it admitted while the member restarts',
  )
  await link(one, await startProcess(t, 2, 'two-again'))
})

t.test('a node that has no link yet asks at the recorded address', async t => {
  const two = await startProcess(t, 2, 'two', { judge: () => ({ code: 'malformed', message: '' }) })
  const one = await startProcess(t, 1, 'one')
  one.dialPeers(two)
  const copy = await startProcess(t, 2, 'copy')
  copy.identity = { ...copy.identity, raftAddress: `${HOST}:${two.port()}` }
  copy.dialPeers(one)
  await until(() => isCalledCopy(copy))
  t.match(one.transport.refusedCopies, [{ copyAddress: HOST }], 'named by where it calls from')
})

t.test('a process that knows that it is a copy is never admitted', async t => {
  const one = await startProcess(t, 1, 'one')
  const copy = await startProcess(t, 2, 'copy')
  copy.identity = { ...copy.identity, activity: 'copy' }
  copy.dialPeers(one)
  one.dialPeers(copy)
  await until(() => new Set(one.refused.map(({ refusal }) => refusal.code)).has('copy'))
  await until(() => isCalledCopy(copy))
  t.same(one.accepted, [])
})

t.test('a member that was taken for the copy gets back in once the other is gone', async t => {
  const one = await startProcess(t, 1, 'one')
  const copy = await startProcess(t, 2, 'copy')
  copy.dialPeers(one)
  await until(() => one.accepted.length > 0)
  const two = await startProcess(t, 2, 'two')
  one.dialPeers(two)
  two.dialPeers(one)
  await until(() => isCalledCopy(two))
  await copy.transport.close()
  await until(() => isConnected(one, 2) && isConnected(two, 1))
  t.same(one.transport.refusedCopies, [])
})

t.test(
  'after a power cut, a node is admitted although its old links were never closed',
  async t => {
    const one = await startProcess(t, 1, 'one', { limits: { signOfLifeMs: 100 } })
    let two = await startProcess(t, 2, 'start-0')
    const toOne = await startWire(t, one.port)
    const toTwo = await startWire(t, () => two.port())
    one.transport.setPeers([{ nodeId: 2, raftAddress: toTwo.raftAddress }])
    for (let start = 1; start <= 5; start++) {
      two.transport.setPeers([{ nodeId: 1, raftAddress: toOne.raftAddress }])
      await until(() => {
        one.transport.send(2, [heartbeat(1, 2, start)])
        two.transport.send(1, [heartbeat(2, 1, start)])
        return commits(one).includes(start) && commits(two).includes(start)
      })
      toOne.cut()
      toTwo.cut()
      void two.transport.close()
      two = await startProcess(t, 2, `start-${start}`)
    }
    t.same([one.transport.refusedCopies, one.refused], [[], []])
  },
)

t.test('a copy that answers at the address of a different member is reported', async t => {
  const one = await startProcess(t, 1, 'one')
  const two = await startProcess(t, 2, 'two')
  const copy = await startProcess(t, 2, 'copy')
  await link(one, two)
  const lostNode = { nodeId: 3, raftAddress: `${HOST}:${copy.transport.addresses[0]?.port}` }
  for (const { transport } of [one, two]) {
    transport.setPeers([...transport.links, lostNode])
    await until(() => transport.refusedCopies.length > 0)
    t.same(transport.refusedCopies, [
      { nodeId: 2, memberAddress: 'two:5001', copyAddress: 'copy:5001' },
    ])
  }
})
