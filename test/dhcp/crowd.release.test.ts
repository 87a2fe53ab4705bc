// Runs alone: a flooded node must not also have to wait for a CPU.
// Many clients on the wire: while leaders die, when they renew, and as a flood.
// Full size: DHCP_CLIENTS=10000 DHCP_FLOOD_SECONDS=30 TAP_TIMEOUT=600 node --import tsx test/dhcp/crowd.release.test.ts
import { setImmediate } from 'node:timers/promises'
import { create, metricOf } from '../dns/nodes.js'
import { dataDirectoryOf } from '../support/processes.js'
import { t } from '../support/tap.js'
import { leaderAmong, statusOf } from '../system/cluster-of-three.js'
import { call } from '../system/http.js'
import { runIpam } from '../system/run-ipam.js'
import { until } from '../system/until.js'
import { Crowd, type Grant, inParallel } from './crowd.js'
import { type LabNode, needsLab, openLab } from './lab.js'
import { createScope, LARGE_NETWORK, leasesOf, smallNetwork } from './scopes.js'

const CLIENTS = Number(process.env.DHCP_CLIENTS ?? 1000)
const FLOOD_SECONDS = Number(process.env.DHCP_FLOOD_SECONDS ?? 3)
const KILLS = 3
const RENEWALS = 1000
const AT_ONCE = 100
const PRINT_WEBHOOKS = `http.createServer(async (request, response) => {
  console.log(JSON.stringify(await require('stream/consumers').json(request)))
  response.end()
}).listen(8000, '10.1.0.1', () => console.error('listening'))`

t.setTimeout(600_000)

t.test('a crowd of clients', needsLab(), async t => {
  const lab = await openLab(t)
  const nodes = await lab.startNodes()
  const daemons = nodes.map(node => node.daemon)
  const { url } = nodes[0]
  const networkId = await createScope(url, LARGE_NETWORK, { ping_check: false })
  const crowd = await Crowd.open(lab, nodes)
  t.teardown(() => crowd.close())
  const grants: Grant[] = []

  await t.test('no address is given twice and no lease is lost when leaders die', async t => {
    const count = Math.ceil(CLIENTS / KILLS)
    for (let first = 0; first < CLIENTS; first += count) {
      const leader = await leaderAmong(daemons)
      await inParallel({ count: Math.min(count, CLIENTS - first), width: AT_ONCE }, async n => {
        if (n === Math.floor(count / 2)) leader.signal('SIGKILL')
        grants[first + n] = await crowd.lease(first + n)
      })
      t.equal(await leader.exited(), 'SIGKILL')
      leader.start()
      await leader.ready()
    }

    const longestMs = Math.round(Math.max(...grants.map(grant => grant.waitMs)))
    t.comment(
      `${CLIENTS} clients: longest wait ${longestMs} ms, ${crowd.retryCount} retries, ${crowd.nakCount} NAKs`,
    )
    t.equal(new Set(grants.map(grant => grant.ip)).size, CLIENTS)
    const pairsOf = (list: readonly { ip: string; mac: string }[]): string[] =>
      [...new Set(list.map(({ ip, mac }) => `${ip} ${mac}`))].sort()
    t.equal(pairsOf(crowd.acknowledged).length, CLIENTS, 'late ACKs say the same')
    const acknowledged = pairsOf(crowd.acknowledged).join('\n')
    for (const node of nodes) {
      const leases = await leasesOf(node.url, networkId)
      const stored = pairsOf(leases.map(({ ip, mac_address }) => ({ ip, mac: mac_address }))).join(
        '\n',
      )
      t.ok(stored === acknowledged, `${node.address} has exactly the acknowledged leases`)
    }
  })

  await t.test('renewals write no history and send no webhook', async t => {
    // A longer lease shows each renewal, even one in the second of its first ACK.
    const path = `/api/v1/networks/${networkId}/dhcp`
    const { ranges } = (await call(url, path)).body as { ranges: string[] }
    await call(url, path, { method: 'PUT', body: { ranges, lease_time: 86_400 } })
    const receiver = lab.router.start([process.execPath, '-e', PRINT_WEBHOOKS])
    await until('the receiver listens', () => receiver.output().includes('listening'))
    await create(url, 'webhooks', { url: 'http://10.1.0.1:8000/' })
    const revisionBefore = Number((await call(url, path)).headers.get('ipam-revision'))
    const leasesBefore = await leasesOf(url, networkId)

    let renewedCount = 0
    await inParallel({ count: RENEWALS, width: AT_ONCE }, async n => {
      const node = nodes[n % nodes.length] as LabNode
      if (await crowd.renew(n, (grants[n] as Grant).ip, node)) renewedCount++
    })

    t.equal(renewedCount, RENEWALS)
    const extended = (await leasesOf(url, networkId)).filter(
      (lease, n) => String(lease.expires_at) > String(leasesBefore[n]?.expires_at),
    )
    t.equal(extended.length, RENEWALS)
    // Changes and events come in order, so those of renewals would come before this one.
    const { ip } = await crowd.lease(CLIENTS)
    const changes = await until('a new lease is in the history', async () => {
      const { data } = (await call(url, '/api/v1/changes')).body as { data: { revision: number }[] }
      return JSON.stringify(data[0]).includes(`"${ip}"`) && data
    })
    t.equal(changes.filter(change => change.revision > revisionBefore).length, 1)
    await until('a new lease is reported', () => receiver.output().includes(ip))
    const events = receiver.output().split('\n')
    t.equal(events.filter(event => event.includes('10.64.')).length, 1)
  })

  await t.test('a flood causes no election, and the API goes on', async t => {
    const network_id = await createScope(url, smallNetwork(1))
    const path = `/api/v1/networks/${networkId}/dhcp`
    const { ranges } = (await call(url, path)).body as { ranges: string[] }
    await call(url, path, { method: 'PUT', body: { ranges, ping_check: true } })
    const { term } = await statusOf((await leaderAmong(daemons)).url)
    const endMs = performance.now() + FLOOD_SECONDS * 1000
    let sentCount = 0
    const flood = async (): Promise<void> => {
      for (let n = 0; performance.now() < endMs; n++) {
        crowd.shout(CLIENTS + 1 + n, `10.64.${1 + ((n >> 8) % 254)}.${n % 256}`)
        sentCount += 2
        if (n % 50 === 0) await setImmediate()
      }
    }
    let slowestMs = 0
    const write = async (): Promise<void> => {
      while (performance.now() < endMs) {
        const startedMs = performance.now()
        const { id } = await create(url, 'allocations', { network_id })
        slowestMs = Math.max(slowestMs, performance.now() - startedMs)
        await call(url, `/api/v1/allocations/${id}/release`, { method: 'POST' })
      }
    }
    await Promise.all([flood(), write()])

    const heard = await metricOf(url, 'ipam_dhcp_messages_total{type="discover"}')
    const shed = await metricOf(url, 'ipam_dhcp_dropped_total{reason="overloaded"}')
    t.comment(`node 1 has let in ${heard} DISCOVERs since it started, and shed ${shed} packets`)
    t.comment(`${sentCount} packets to each node; slowest allocation ${Math.round(slowestMs)} ms`)
    t.equal((await crowd.lease(0)).ip, grants[0]?.ip, 'clients are served again')
    for (const node of nodes) t.equal((await statusOf(node.url)).term, term)
  })

  await t.test('the data passes the check', async t => {
    await nodes[0].daemon.end('SIGTERM')
    const { code, text } = await runIpam('check', '--data-dir', dataDirectoryOf(nodes[0].daemon))
    t.equal(code, 0, text)
  })
})
