// What DHCP's operators and DNS secondaries see of a restore, with a real node.
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { create, createCorpZone, metricOf, startDnsNodes } from '../dns/nodes.js'
import { editZone, serialOf, transfer, transferRequest } from '../dns/transfer/transfer-client.js'
import { dataDirectoryOf } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from './cluster-of-three.js'
import { allocate, call } from './http.js'
import { runIpam } from './run-ipam.js'
import { until } from './until.js'

const [node] = await startDnsNodes(t, 1, { IPAM_ALERTS_REVIEW_EVERY: '1s' })
const { url, daemon } = node
const file = join(temporaryDirectory(t), 'backup')
const secondaries = ['127.0.0.1:9']
const network_id = await createCorpZone(url)
await editZone(url, 'corp.example', { secondaries })
const YEAR_SECONDS = 365 * 86_400
const rules = [
  {
    name: 'plotter',
    match: { mac: ['52:54:00:00:00:01'] },
    settings: { lease_time: YEAR_SECONDS },
  },
]
await call(url, `/api/v1/networks/${network_id}/dhcp`, { method: 'PUT', body: { rules } })
await runIpam('backup', file, '--server', url)

const ask = (serial?: number) => transfer(node, transferRequest('corp.example', serial))
const alertKinds = async () =>
  ((await call(url, '/api/v1/alerts')).body as { kind: string }[]).map(({ kind }) => kind)
const unsure = () => metricOf(url, 'ipam_dhcp_scope_unsure{network="10.0.0.0/8"}')

async function restore(): Promise<string> {
  await daemon.end('SIGTERM')
  const directory = dataDirectoryOf(daemon)
  rmSync(directory, { recursive: true })
  const { text } = await runIpam('restore', file, '--data-dir', directory, '--confirm-data')
  daemon.start()
  await daemon.ready()
  return text
}

t.test('a scope is unsure, with an alert though effects are off, until it is resumed', async t => {
  t.equal(await unsure(), 0)
  const said = await restore()
  t.match(said, /1 scope is in a safety period for one lease time.*ipam dhcp resume/)
  const named =
    /10\.0\.0\.0\/8 is in a safety period until (\S+), as its rule plotter/.exec(said)?.[1] ?? ''
  const scope = (await call(url, `/api/v1/networks/${network_id}/dhcp`)).body as {
    unsure_until: string
  }
  const apartMs = Math.abs(Date.parse(named) - Date.parse(scope.unsure_until))
  t.ok(apartMs < 3_600_000, `it names ${named}, and the node ${scope.unsure_until}`)
  await until('the alert is raised', async () => (await alertKinds()).includes('scope-unsure'))
  t.equal(await unsure(), 1)
  const resume = (body: object) => call(url, '/api/v1/dhcp/resume', { method: 'POST', body })
  t.equal((await resume({ network_id: 'net-99' })).status, 404)
  t.equal((await resume({ network_id })).status, 204)
  t.equal(await unsure(), 0)
  await until('the alert is resolved', async () => (await alertKinds()).length === 0)
})

t.test('a second restore of one backup raises the serials, also of a new zone', async t => {
  const before = serialOf(await ask())
  await restore()
  t.ok(((serialOf(await ask()) - before) | 0) > 0)
  await create(url, 'zones', { name: 'new.example', secondaries })
  t.ok(((serialOf(await transfer(node, transferRequest('new.example'))) - before) | 0) > 0)
})

t.test('a secondary gets a difference only after it was sent the whole zone', async t => {
  t.match(await runIpam('zone', 'set', 'corp.example', '--serial', '500', '--server', url), {
    code: 0,
  })
  await allocate(url, { network_id, hostname: 'a' })
  const isWhole = ({ lines }: { lines: readonly string[] }) => lines.some(line => / NS /.test(line))
  const first = await ask(500)
  t.ok(isWhole(first), 'it may have 500 from another history')
  t.ok(isWhole(await ask(500)), 'and may have missed the answer')
  await allocate(url, { network_id, hostname: 'b' })
  const { lines } = await ask(serialOf(first))
  t.match(lines, [/^SOA 5\d\d$/, `SOA ${serialOf(first)}`, /^SOA/, /^b.corp.example A/, /^SOA/])
})
