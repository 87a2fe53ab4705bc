// Runs alone: a flooded node must not also have to wait for a CPU.
// Floods the leader with more questions than it can answer.
// Full size: DNS_FLOOD_SECONDS=30 TAP_TIMEOUT=300 node --import tsx test/dns/flood.release.test.ts
import { join } from 'node:path'
import { formatStatistics, SteadyLoad } from '../bench/steady-load.js'
import { t } from '../support/tap.js'
import { leaderAmong, statusOf, temporaryDirectory } from '../system/cluster-of-three.js'
import { allocate } from '../system/http.js'
import { until } from '../system/until.js'
import { ask } from './ask.js'
import { needs } from './dig.js'
import { dnsperf, writeQuestions } from './dnsperf.js'
import { createCorpZone, type DnsNode, metricOf, startDnsNodes } from './nodes.js'

const SECONDS = Number(process.env.DNS_FLOOD_SECONDS ?? 3)
const NAMES = 200

t.test('a flood causes no election, and allocations go on', needs('dnsperf'), async t => {
  const nodes = await startDnsNodes(t, 3)
  const network_id = await createCorpZone(nodes[0].url)
  for (let n = 0; n < NAMES; n++) await allocate(nodes[0].url, { network_id, hostname: `h${n}` })
  const file = join(temporaryDirectory(t), 'questions')
  writeQuestions(file, NAMES)
  const daemon = await leaderAmong(nodes.map(node => node.daemon))
  const leader = nodes.find(node => node.daemon === daemon) as DnsNode
  const { perSecond } = await dnsperf(leader, file, `-l ${Math.ceil(SECONDS / 5)} -q 200`)
  const { term } = await statusOf(leader.url)

  const answerCount = () => metricOf(leader.url, 'ipam_dns_answers_total{rcode="NOERROR"}')
  const countBefore = await answerCount()
  const writers = new SteadyLoad({ url: new URL(leader.url), clients: 4, body: { network_id } })
  const fromMs = performance.now()
  // Lost questions are given up soon, as dnsperf would otherwise wait for them and send less.
  const options = `-l ${SECONDS} -Q ${Math.ceil(2 * perSecond)} -q 65000 -t 0.3`
  const flood = await dnsperf(leader, file, options)
  const writes = writers.figures(fromMs, performance.now())
  await writers.stop()
  const answered = (await answerCount()) - countBefore

  t.comment(
    `${Math.round(perSecond)} answers/s before; flood: ${flood.sent} sent, ${answered} answered`,
  )
  t.comment(`allocations: ${formatStatistics(writes)}`)
  t.strictSame(writers.failures, [])
  t.ok(writes.perSecond > 0 && answered > 0)
  for (const { url } of nodes) t.equal((await statusOf(url)).term, term)
  await until(
    'it answers again',
    async () => (await ask(leader, 'h1.corp.example', 1000)).rcode === 'NOERROR',
  )
})
