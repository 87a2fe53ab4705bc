// A machine too busy to answer HAProxy's looks: no node seems ready, and still no request is turned away.
import { setTimeout as sleep } from 'node:timers/promises'
import t from 'tap'
import { hasHaproxy } from '../support/haproxy.js'
import { startCluster } from './cluster-of-three.js'
import { haproxyFor } from './haproxy.js'
import { call, createNetwork } from './http.js'
import { checkNothingLost, startWriters } from './writers.js'

const CLIENTS = 8
/** Longer than a look may take (`timeout check`), so that all nodes are taken out. */
const STANDSTILL_MS = 2500
const ROUNDS = 2

t.test(
  'while no node gets the processor requests wait, and none fails',
  { skip: hasHaproxy() ? false : 'HAProxy is not installed' },
  async t => {
    const { daemons, urls } = await startCluster(t)
    const front = await haproxyFor(t, urls)
    const pool = await createNetwork(front, '10.0.0.0/16')
    const writers = startWriters({ urls: [front], networkId: pool.id, clients: CLIENTS })
    for (let round = 0; round < ROUNDS; round++) {
      await sleep(500)
      for (const daemon of daemons) daemon.signal('SIGSTOP')
      await sleep(STANDSTILL_MS)
      // Comes while HAProxy knows of no node that is ready.
      const late = call(front, '/api/v1/networks')
      const keyless = call(front, '/api/v1/networks', {
        method: 'POST',
        body: { cidr: `10.${round + 1}.0.0/16` },
      })
      await sleep(200)
      for (const daemon of daemons) daemon.signal('SIGCONT')
      t.equal((await late).status, 200)
      t.equal((await keyless).status, 201)
    }
    const reports = await writers.stop()
    t.same(
      reports.flatMap(report => report.failures),
      [],
      'no client saw an error answer',
    )
    await checkNothingLost(
      t,
      urls,
      reports.flatMap(report => report.allocations),
    )
  },
)
