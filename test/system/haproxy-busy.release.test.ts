// Tests a machine too busy to answer HAProxy's health checks: no node appears ready, yet no request is rejected.
import { setTimeout as sleep } from 'node:timers/promises'
import { hasHaproxy } from '../support/haproxy.js'
import { t } from '../support/tap.js'
import { startCluster } from './cluster-of-three.js'
import { haproxyFor } from './haproxy.js'
import { call, createNetwork } from './http.js'
import { checkNothingLost, startWriters } from './writers.js'

const CLIENTS = 8
/** Longer than the health check timeout (`timeout check`), so that HAProxy marks all nodes as down. */
const FREEZE_MS = 2500
const ROUNDS = 2

t.test(
  'while all nodes are frozen, requests wait and none fails',
  { skip: hasHaproxy() ? false : 'HAProxy is not installed' },
  async t => {
    const { daemons, urls } = await startCluster(t)
    const proxyUrl = await haproxyFor(t, urls)
    const network = await createNetwork(proxyUrl, '10.0.0.0/16')
    const writers = startWriters({ urls: [proxyUrl], networkId: network.id, clients: CLIENTS })
    for (let round = 0; round < ROUNDS; round++) {
      await sleep(500)
      for (const daemon of daemons) daemon.signal('SIGSTOP')
      await sleep(FREEZE_MS)
      // These requests arrive while HAProxy considers no node ready.
      const read = call(proxyUrl, '/api/v1/networks')
      // Has no Idempotency-Key.
      const writeWithoutKey = call(proxyUrl, '/api/v1/networks', {
        method: 'POST',
        body: { cidr: `10.${round + 1}.0.0/16` },
      })
      await sleep(200)
      for (const daemon of daemons) daemon.signal('SIGCONT')
      t.equal((await read).status, 200)
      t.equal((await writeWithoutKey).status, 201)
    }
    const reports = await writers.stop()
    t.same(
      reports.flatMap(report => report.failures),
      [],
      'no client got an error response',
    )
    await checkNothingLost(
      t,
      urls,
      reports.flatMap(report => report.allocations),
    )
  },
)
