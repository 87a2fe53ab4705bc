// No record stops a secondary: generated data, judged by the real BIND, Knot and NSD.
import { transferFaultOf } from '../../../src/ledger/index.js'
import { freePorts } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { temporaryDirectory } from '../../system/cluster-of-three.js'
import { until } from '../../system/until.js'
import { ask } from '../ask.js'
import { needs } from '../dig.js'
import { generatedRecords, refusedByBind, type Sample } from '../generated-records.js'
import { create, startDnsNodes } from '../nodes.js'
import { missing, startSecondary } from '../secondaries.js'

const PROGRAMS = ['BIND', 'Knot', 'NSD'] as const
const skip = needs('named-checkzone').skip || PROGRAMS.map(missing).find(Boolean) || false
const records = await generatedRecords(20_000, 1)

t.test('what BIND refuses is refused, and what it reads is taken', { skip }, async t => {
  const refused = refusedByBind(records, temporaryDirectory(t))
  t.ok(refused.size > 1000 && records.length - refused.size > 1000, 'there are many of both')
  const differing = records.filter(record => {
    const fault = transferFaultOf(record)
    const isForKnot = record.type === 'NULL' && record.data === '\\# 0'
    if (isForKnot || fault?.includes('cannot be checked')) return false
    return (fault !== null) !== refused.has(record)
  })
  t.strictSame(differing, [])
})

t.test('all three copy a zone with the shortest records of every type', { skip }, async t => {
  const [node] = await startDnsNodes(t, 1)
  const [port = 0] = await freePorts(1)
  const servers = PROGRAMS.map((program, n) => ({ program, host: `127.0.0.${1 + 10 * n}`, port }))
  const name = 'corp.example'
  await create(node.url, 'zones', {
    name,
    secondaries: servers.map(({ host }) => `${host}:${port}`),
  })
  const shortest = new Map<string, Sample>()
  for (const record of records.toSorted((a, b) => b.data.length - a.data.length))
    if (transferFaultOf(record) === null) shortest.set(record.type, record)
  const all = [...shortest.values(), { type: 'A', data: '10.0.0.1' }]
  await Promise.all(
    all.map(record => create(node.url, `zones/${name}/records`, { name: record.type, ...record })),
  )
  const zones = [{ name, key: null }]
  for (const listen of servers)
    startSecondary(t, listen.program, { listen, primaries: [node], zones })
  for (const server of servers) {
    await until(`${server.program} has the zone`, async () => {
      const answer = await ask(server, `a.${name}`, 1000).catch(() => null)
      return answer?.addresses[0] === '10.0.0.1'
    })
    t.pass(server.program)
  }
})
