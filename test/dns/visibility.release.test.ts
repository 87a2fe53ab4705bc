// A name is there when its allocation returns, and gone when its release returns, on every node and while leaders die.
// Each client uses one name over and over, so every node has the answer of before in its cache.
// Full size: DNS_NAMES=10000 DNS_KILLS=5 TAP_TIMEOUT=900 node --import tsx test/dns/visibility.release.test.ts
import { randomUUID } from 'node:crypto'
import { EventEmitter, once } from 'node:events'
import { t } from '../support/tap.js'
import { leaderAmong } from '../system/cluster-of-three.js'
import { type Allocation, type CallOptions, call } from '../system/http.js'
import { until } from '../system/until.js'
import { ask } from './ask.js'
import { create, createCorpZone, type DnsNode, startDnsNodes } from './nodes.js'

const NAMES = Number(process.env.DNS_NAMES ?? 200)
const KILLS = Number(process.env.DNS_KILLS ?? 1)
const CLIENTS = 8

t.test('every live node answers by the last write, or says that it may not', async t => {
  const nodes = await startDnsNodes(t, 3)
  const network_id = await createCorpZone(nodes[0].url)
  const hostnames = Array.from({ length: CLIENTS }, (_, n) => `h${n}`)
  for (const data of hostnames)
    await create(nodes[0].url, 'zones/corp.example/records', {
      name: `to-${data}`,
      type: 'CNAME',
      data,
    })
  const live = new Set(nodes)
  const counts = { fresh: 0, stale: 0, servfail: 0, lost: 0 }
  const progress = new EventEmitter()
  const wrong: string[] = []
  let [next, turn] = [0, 0]

  const write = (path: string, options: CallOptions) => {
    const headers = { 'idempotency-key': randomUUID() }
    return until(`${path} is written`, async () => {
      const { url } = [...live][turn++ % live.size] as DnsNode
      const answer = await call(url, `/api/v1/${path}`, { ...options, headers })
      return answer.status < 300 && answer
    })
  }
  /** Asks until the answer is fresh, or the node is dead. @param ip null for a released name */
  const check = (node: DnsNode, name: string, ip: string | null) =>
    until(`${node.host} answers for ${name}`, async () => {
      if (!live.has(node)) return true
      const asked = await ask(node, `${name}.corp.example`, 2000).catch(() => null)
      if (asked === null) counts.lost += 1
      else if (asked.rcode === 'SERVFAIL') counts.servfail += 1
      else if (asked.isStale && asked.rcode === 'NOERROR') counts.stale += 1
      else {
        counts.fresh += 1
        if (`${asked.rcode} ${asked.addresses}` !== (ip === null ? 'NXDOMAIN ' : `NOERROR ${ip}`))
          wrong.push(`${name} at ${node.host}: ${JSON.stringify(asked)}, not ${ip}`)
        return true
      }
      return false
    })
  /** The name and its alias at every node: at once, and again from the cache. */
  const checkAll = async (hostname: string, ip: string | null): Promise<void> => {
    const names = [hostname, `to-${hostname}`]
    for (let time = 0; time < 2; time++)
      await Promise.all(nodes.flatMap(node => names.map(name => check(node, name, ip))))
  }
  const client = async (hostname: string): Promise<void> => {
    await checkAll(hostname, null)
    while (next < NAMES) {
      next += 1
      progress.emit('name')
      const { body } = await write('allocations', {
        method: 'POST',
        body: { network_id, hostname },
      })
      const { id, ip } = body as Allocation
      await checkAll(hostname, ip)
      await write(`allocations/${id}/release`, { method: 'POST', body: {} })
      await checkAll(hostname, null)
    }
  }
  const killer = async (): Promise<void> => {
    for (let kill = 1; kill <= KILLS; kill++) {
      while (next < (kill * NAMES) / (KILLS + 1)) await once(progress, 'name')
      const leader = await leaderAmong(nodes.map(node => node.daemon))
      const node = nodes.find(({ daemon }) => daemon === leader) as DnsNode
      live.delete(node)
      await leader.end('SIGKILL')
      leader.start()
      // It is asked as soon as it listens, while it is still behind.
      await until('it listens', () => ask(node, 'corp.example'))
      live.add(node)
      await leader.ready()
    }
  }
  await Promise.all([killer(), ...hostnames.map(client)])
  t.comment(JSON.stringify(counts))
  t.strictSame(wrong.slice(0, 5), [], `${wrong.length} wrong answers`)
  t.ok(counts.fresh >= 16 * NAMES)
})
