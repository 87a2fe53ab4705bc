// The quick tier's test of a real cluster: the leader of three processes is killed while clients write.
import { t } from '../support/tap.js'
import { leaderAmong, startCluster } from './cluster-of-three.js'
import { allocate, createNetwork } from './http.js'
import { checkNothingLost, STEADY_PAUSE_MS, startWriters } from './writers.js'

t.test('a cluster survives the death of its leader, and loses no allocation', async t => {
  const { daemons, urls } = await startCluster(t)
  const network = await createNetwork(urls[0] as string, '10.0.0.0/16')
  const allocateAt = (url: string) => allocate(url, { network_id: network.id })
  const writers = startWriters({
    urls,
    networkId: network.id,
    clients: 2,
    pauseMs: STEADY_PAUSE_MS,
  })
  const before = await Promise.all(urls.map(allocateAt))

  const leader = await leaderAmong(daemons)
  await writers.atFullSpeed(() => leader.end('SIGKILL'))
  const survivors = daemons.filter(daemon => daemon !== leader)
  const after = await Promise.all(survivors.map(({ url }) => allocateAt(url)))
  const during = (await writers.stop()).flatMap(report => report.allocations)

  leader.start()
  await leader.ready()
  await checkNothingLost(t, urls, [...before, ...during, ...after])
})
