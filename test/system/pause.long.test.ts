// Tests a leader that is frozen for five seconds while the others elect a new one: when it resumes, it must not serve
// stale data.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { Daemon } from '../support/processes.js'
import { t } from '../support/tap.js'
import { checkLogged, leaderAmong, startCluster, statusOf } from './cluster-of-three.js'
import { allocate, call, createNetwork, type Network } from './http.js'
import { checkNothingLost, STEADY_PAUSE_MS, startWriters } from './writers.js'

const FREEZE_MS = 5000
/** Reads queued in the frozen leader's sockets, which it handles while it still believes that it leads. */
const READS_WHILE_FROZEN = 32
const READS_AFTER_RESUME = 50

t.test('a frozen leader serves no stale read, steps down and catches up', async t => {
  const { daemons, urls } = await startCluster(t, withLongerDiskStall)
  const loadNetwork = await createNetwork(urls[0] as string, '10.0.0.0/16')
  const frozen = await leaderAmong(daemons)
  const before = await statusOf(frozen.url)
  const others = daemons.filter(daemon => daemon !== frozen)
  const writers = startWriters({
    urls,
    networkId: loadNetwork.id,
    clients: 6,
    pauseMs: STEADY_PAUSE_MS,
  })
  t.teardown(() => frozen.signal('SIGCONT'))

  await writers.atFullSpeed(async () => frozen.signal('SIGSTOP'))
  const freezeOver = sleep(FREEZE_MS)
  const successor = await leaderAmong(others)
  const written = await createNetwork(successor.url, '10.200.0.0/24')
  const address = await allocate(successor.url, { network_id: written.id })
  await freezeOver
  const queuedReads = Array.from({ length: READS_WHILE_FROZEN }, () =>
    call(frozen.url, `/api/v1/allocations/${address.id}`),
  )
  const queuedWrite = allocate(frozen.url, { network_id: written.id, ip: '10.200.0.77' })
  // Let the requests reach its sockets before it resumes. If they do not, the test is only weaker.
  await sleep(100)
  frozen.signal('SIGCONT')

  const answers = await Promise.all(queuedReads)
  t.same(
    answers.filter(({ status }) => status !== 200).map(({ status, body }) => ({ status, body })),
    [],
    'reads queued during the freeze see what was written meanwhile',
  )
  t.equal(
    (await queuedWrite).ip,
    '10.200.0.77',
    'a write queued during the freeze is applied by the new leader',
  )
  await checkFreshReads(t, { writeTo: successor.url, readFrom: frozen.url })

  const leader = await leaderAmong(daemons)
  t.not(leader, frozen, 'another node leads')
  const after = await statusOf(frozen.url)
  t.equal(after.role, 'follower', 'it has stepped down')
  t.ok(after.term > before.term, 'in a newer term')
  await checkLogged(t, frozen, /this process stalled/)
  const reports = await writers.stop()
  t.same(
    reports.flatMap(report => report.failures),
    [],
    'no client got an error response',
  )
  const acknowledged = reports.flatMap(report => report.allocations)
  await checkNothingLost(t, urls, [...acknowledged, address])
})

/**
 * On a busy machine a log write can exceed the default of one second, and the node then rightly refuses reads. The limit
 * stays below the freeze, so the test still fails if a node blames the freeze on its disk.
 */
function withLongerDiskStall({ options }: Daemon): Daemon {
  const environment = { ...options.environment, IPAM_RAFT_DISK_STALL: `${FREEZE_MS - 1000}ms` }
  return new Daemon({ ...options, environment })
}

async function checkFreshReads(
  t: Test,
  { writeTo, readFrom }: { readonly writeTo: string; readonly readFrom: string },
): Promise<void> {
  const stale: Network[] = []
  for (let round = 0; round < READS_AFTER_RESUME; round++) {
    const network = await createNetwork(writeTo, `10.201.${round}.0/24`)
    const { status } = await call(readFrom, `/api/v1/networks/${network.id}`)
    if (status !== 200) stale.push(network)
  }
  t.same(
    stale,
    [],
    `${READS_AFTER_RESUME} writes to the new leader, each read at once on the resumed node`,
  )
}
