// Tests with real processes that the Raft thread works without the main thread, and that a node never runs without it.
import type { Daemon } from '../support/processes.js'
import { t } from '../support/tap.js'
import { leaderAmong, logOf, startCluster, statusOf } from './cluster-of-three.js'
import { stateHashes } from './cluster-queries.js'
import { allocate, call, createNetwork } from './http.js'
import {
  blockMainThread,
  failRaftThread,
  releaseMainThread,
  withThreadFaults,
} from './thread-faults.js'
import { until } from './until.js'

const HAND_OVER = /handing over leadership, because the main thread is stalled/g

t.test('one thread of a node fails', async t => {
  const { daemons, urls } = await startCluster(t, withThreadFaults)
  const network = await createNetwork(urls[0] as string, '10.0.0.0/24')

  await t.test('a leader with a blocked main thread replicates, and hands over once', async t => {
    const stalled = await leaderAmong(daemons)
    const followers = daemons.filter(daemon => daemon !== stalled)
    const [writer, reader] = followers as [Daemon, Daemon]
    const { term } = await statusOf(stalled.url)

    await blockMainThread(stalled)
    const { id } = await allocate(writer.url, { network_id: network.id })
    const path = `/api/v1/allocations/${id}?level=linearizable`
    t.equal((await call(reader.url, path)).status, 200, 'the followers write and read')
    await until('the leader hands over', () => logOf(stalled).match(HAND_OVER))
    const successor = await leaderAmong(followers)
    await allocate(successor.url, { network_id: network.id })

    releaseMainThread(stalled)
    await stalled.ready()
    t.equal((await call(stalled.url, path)).status, 200, 'the released node catches up')
    t.equal((await leaderAmong(daemons)).url, successor.url, 'the successor stays the leader')
    t.equal((await statusOf(stalled.url)).term, term + 1, 'there was exactly one election')
  })

  for (const [how, cause] of [
    ['throws', 'a planted failure'],
    ['exits', 'it ended with code 0'],
  ] as const)
    await t.test(`a node exits if its Raft thread ${how}, and can be restarted`, async t => {
      const victim = await leaderAmong(daemons)
      const { id } = await allocate(victim.url, { network_id: network.id })
      const loggedLength = logOf(victim).length

      failRaftThread(victim, how)
      t.equal(await victim.exited(), 1)
      t.match(logOf(victim).slice(loggedLength), `the Raft thread has failed: ${cause}`)

      victim.start()
      await victim.ready()
      t.equal((await call(victim.url, `/api/v1/allocations/${id}`)).status, 200)
      await allocate(victim.url, { network_id: network.id })
      t.equal(new Set(await stateHashes(urls)).size, 1, 'the states are equal')
    })
})
