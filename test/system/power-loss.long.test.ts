// Tests killing nodes with SIGKILL: each in turn while clients write, then two of three, then all at once.
import type { Test } from 'tap'
import type { Daemon } from '../support/processes.js'
import { t } from '../support/tap.js'
import type { AcknowledgedAllocation } from './allocating-client.js'
import { leaderAmong, startCluster } from './cluster-of-three.js'
import { allocate, call, createNetwork } from './http.js'
import { checkNothingLost, STEADY_PAUSE_MS, startWriters } from './writers.js'

const CLIENTS = 6

t.test('each node in turn, two of three and all three are killed, and nothing is lost', async t => {
  const { daemons, urls } = await startCluster(t)
  const network = await createNetwork(urls[0] as string, '10.0.0.0/16')
  const acknowledged: AcknowledgedAllocation[] = []

  await t.test('each node in turn, the leader first', async t => {
    const writers = startWriters({
      urls,
      networkId: network.id,
      clients: CLIENTS,
      pauseMs: STEADY_PAUSE_MS,
    })
    const leader = await leaderAmong(daemons)
    for (const victim of [leader, ...daemons.filter(daemon => daemon !== leader)]) {
      await writers.atFullSpeed(() => victim.end('SIGKILL'))
      const others = daemons.filter(daemon => daemon !== victim)
      for (const { url } of others) await allocate(url, { network_id: network.id })
      victim.start()
      await victim.ready()
    }
    const reports = await writers.stop()
    const failures = reports.flatMap(report => report.failures)
    t.same(failures, [], 'no client got an error response')
    acknowledged.push(...reports.flatMap(report => report.allocations))
  })
  await t.test('two of three', t => checkWithoutMajority(t, daemons, network.id))
  await t.test('all three at once', async t => {
    const writers = startWriters({ urls, networkId: network.id, clients: CLIENTS })
    for (const { url } of daemons) await allocate(url, { network_id: network.id })
    const ended = Promise.all(daemons.map(daemon => daemon.end('SIGKILL')))
    const stopped = writers.stop()
    await ended
    for (const daemon of daemons) daemon.start()
    await Promise.all(daemons.map(daemon => daemon.ready()))
    const reports = await stopped
    const failures = reports.flatMap(report => report.failures)
    t.same(failures, [], 'retried requests succeed on the restarted nodes')
    acknowledged.push(...reports.flatMap(report => report.allocations))
  })
  await checkNothingLost(t, urls, acknowledged)
})

/** Checks what a node still serves without a majority, and that it refuses the rest within the request's timeout. */
async function checkWithoutMajority(
  t: Test,
  daemons: readonly Daemon[],
  networkId: string,
): Promise<void> {
  const survivor = await leaderAmong(daemons)
  const others = daemons.filter(daemon => daemon !== survivor)
  await Promise.all(others.map(daemon => daemon.end('SIGKILL')))
  const path = `/api/v1/networks/${networkId}`
  t.equal((await call(survivor.url, '/livez')).status, 200, 'it is still alive')
  t.equal((await call(survivor.url, `${path}?level=none`)).status, 200, 'its own state is readable')
  const shortTimeout = { headers: { 'request-timeout': '1' } }
  const read = await call(survivor.url, path, shortTimeout)
  t.equal(read.status, 503, 'a linearizable read is refused')
  // The outcome 'known' means that the request had no effect; 'unknown', that it may still be applied.
  t.match(read.body, { code: 503, outcome: 'known' })
  t.ok(read.headers.get('retry-after'), 'with a Retry-After header')

  const key = 'the-same-request'
  const write = await call(survivor.url, '/api/v1/allocations', {
    method: 'POST',
    body: { network_id: networkId, ip: '10.0.250.1' },
    headers: { 'request-timeout': '1', 'idempotency-key': key },
  })
  t.equal(write.status, 503, 'a write is not acknowledged')
  t.match(write.body, { code: 503, outcome: /^(known|unknown)$/ })

  for (const daemon of others) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))
  const answer = await call(daemons[0]?.url as string, '/api/v1/allocations', {
    method: 'POST',
    body: { network_id: networkId, ip: '10.0.250.1' },
    headers: { 'idempotency-key': key },
  })
  t.equal(answer.status, 201, 'the retry succeeds, whether or not the first attempt was applied')
  t.match(answer.body, { ip: '10.0.250.1', network_id: networkId })
}
