// BIND, Knot and NSD follow three real nodes.
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { atFullDepth } from '../support/depth.js'
import { dataDirectoryOf, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { allocate, call } from '../system/http.js'
import { runIpam } from '../system/run-ipam.js'
import { until } from '../system/until.js'
import { ask } from './ask.js'
import {
  create,
  createCorpZone,
  type DnsAddress,
  type DnsNode,
  metricOf,
  startDnsNodes,
} from './nodes.js'
import { missing, type Program, type Setup, startSecondary } from './secondaries.js'
import { editZone } from './transfer/transfer-client.js'

const KEY = { name: 'ipam', secret: Buffer.alloc(32, 1).toString('base64') }
const WRONG_KEY = { name: 'wrong', secret: Buffer.alloc(32, 2).toString('base64') }
const PROGRAMS = ['BIND', 'Knot', 'NSD'] as const
const skip = PROGRAMS.map(missing).find(Boolean) ?? false

/** Each on its own address. BIND listens only on one that an interface has. */
async function startAll(t: Test, nodes: readonly [DnsNode, ...DnsNode[]], zones: Setup['zones']) {
  const port = (await freePorts(1))[0] as number
  const listenOf = (program: Program) => ({
    host: `127.0.0.${1 + 10 * PROGRAMS.indexOf(program)}`,
    port,
  })
  const secondaries = PROGRAMS.map(program => `${listenOf(program).host}:${port}`)
  for (const { name } of zones) await editZone(nodes[0].url, name, { secondaries })
  return PROGRAMS.map(program => {
    const listen = listenOf(program)
    return {
      program,
      ...listen,
      log: startSecondary(t, program, { listen, primaries: nodes, zones }),
    }
  })
}

async function untilAllSay(servers: readonly DnsAddress[], name: string, ...addresses: string[]) {
  for (const server of servers)
    await until(`${server.host} gives ${name} as [${addresses}]`, async () => {
      const answer = await ask(server, name)
      const rcode = addresses.length === 0 ? 'NXDOMAIN' : 'NOERROR'
      return answer.rcode === rcode && `${answer.addresses}` === `${addresses}`
    })
}

t.test('secondaries fetch the zone, then follow by NOTIFY and IXFR', { skip }, async t => {
  const nodes = await startDnsNodes(t, 3)
  const [{ url }] = nodes
  const network_id = await createCorpZone(url)
  await create(url, 'zones', { name: 'signed.example', networks: ['10.0.0.0/9'], tsig: KEY })
  await create(url, 'zones', { name: 'closed.example', tsig: { ...KEY, name: WRONG_KEY.name } })
  // Enough for several messages, each with its signature.
  for (let n = 0; n < 12; n++)
    await create(url, 'zones/signed.example/records', {
      name: `t${n}`,
      type: 'TXT',
      data: 'x'.repeat(4000),
    })
  const addName = async (hostname: string) => ({
    ...(await allocate(url, { network_id, hostname })),
    hostname,
  })
  // More than BIND takes under one name by default.
  const steps = Array(101).fill({ allocate: { network_id, hostname: 'many.corp.example' } })
  await create(url, 'allocations/bulk', { steps })
  const names = ['corp.example', 'signed.example']
  const old = await Promise.all(names.map(zone => addName(`old.${zone}`)))
  const secondaries = await startAll(t, nodes, [
    { name: 'corp.example', key: null },
    { name: 'signed.example', key: KEY },
    { name: 'closed.example', key: WRONG_KEY },
  ])
  const countOf = async (kind: string) => {
    const series = `ipam_dns_transfers_total{kind="${kind}"}`
    const counts = await Promise.all(nodes.map(node => metricOf(node.url, series)))
    return counts.reduce((sum, count) => sum + count)
  }
  for (const { hostname, ip } of old) await untilAllSay(secondaries, hostname, ip)
  const fullCount = await countOf('full')

  for (const { id } of old) await call(url, `/api/v1/allocations/${id}/release`, { method: 'POST' })
  for (const { hostname, ip } of await Promise.all(names.map(zone => addName(`new.${zone}`))))
    await untilAllSay(secondaries, hostname, ip)
  for (const { hostname } of old) await untilAllSay(secondaries, hostname)

  t.equal(await countOf('full'), fullCount)
  t.ok((await countOf('incremental')) >= 6)
  for (const { program, log, ...server } of secondaries) {
    for (const zone of names) t.match(log(), notified[program](zone), `${program} took NOTIFY`)
    await until(`${program} logs the wrong key`, () =>
      /closed\.example.*(fail|error|tsig)/i.test(log()),
    )
    t.equal((await ask(server, 'closed.example')).rcode, 'SERVFAIL', program)
  }
})

const notified = {
  BIND: (zone: string) => new RegExp(`zone ${zone}/IN: notify from`),
  Knot: (zone: string) => new RegExp(`\\[${zone}.\\] notify, incoming`),
  NSD: (zone: string) => new RegExp(`notify for ${zone}. from [\\d.]+ serial`),
}

atFullDepth(t)?.test('secondaries follow a restore', { skip }, async t => {
  const [node] = await startDnsNodes(t, 1)
  const { url, daemon } = node
  const network_id = await createCorpZone(url)
  const secondaries = await startAll(t, [node], [{ name: 'corp.example', key: null }])
  const kept = await allocate(url, { network_id, hostname: 'kept' })
  const [file, data] = [join(temporaryDirectory(t), 'backup'), dataDirectoryOf(daemon)]
  t.match(await runIpam('backup', file, '--server', url), { code: 0 })
  const lost = await allocate(url, { network_id, hostname: 'lost' })
  await untilAllSay(secondaries, 'lost.corp.example', lost.ip)

  await daemon.end('SIGKILL')
  rmSync(data, { recursive: true })
  t.match(await runIpam('restore', file, '--data-dir', data, '--node-id', '1'), { code: 0 })
  daemon.start()
  await daemon.ready()
  t.match(await runIpam('effects', 'on', '--server', url), { code: 0 })

  await untilAllSay(secondaries, 'lost.corp.example')
  await untilAllSay(secondaries, 'kept.corp.example', kept.ip)
})
