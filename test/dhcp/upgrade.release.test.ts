// Three nodes are upgraded one by one while real clients renew. IPAM_OLDER_PROGRAM is the previous release's program.
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { create } from '../dns/nodes.js'
import { Daemon } from '../support/processes.js'
import { t } from '../support/tap.js'
import { untilNewestVersion } from '../system/cluster-queries.js'
import { call } from '../system/http.js'
import { until } from '../system/until.js'
import { Client, type RunningClient } from './clients.js'
import { needsLab, openLab } from './lab.js'
import { createScope, smallNetwork } from './scopes.js'

const { IPAM_OLDER_PROGRAM: program } = process.env
const options = program
  ? needsLab('busybox')
  : { skip: 'IPAM_OLDER_PROGRAM names no older program' }
/** Outside the range, inside it, and one whose client sleeps through the upgrade. */
const STATIC = ['10.1.0.20', '10.1.0.150', '10.1.0.21']
const macOf = (n: number) => `02:00:00:00:00:0${n + 1}`

type Device = { readonly running: RunningClient; readonly ip: string; acks: number }

/** Has the client renew until a node answers, as it would at its own times. @returns the address that it is told */
async function renew(device: Device): Promise<string> {
  const { running } = device
  running.child.kill('SIGUSR1')
  const again = setInterval(() => running.child.kill('SIGUSR1'), 5000)
  try {
    return (await running.bound(++device.acks)).ip
  } finally {
    clearInterval(again)
  }
}

t.setTimeout(600_000)

t.test('no client loses its address in an upgrade', options, async t => {
  const lab = await openLab(t)
  const nodes = await lab.startNodes()
  await Promise.all(nodes.map(({ daemon }) => daemon.end('SIGKILL')))
  const older = nodes.map(({ daemon }, at) => {
    rmSync(join(lab.directory, `node-${at + 1}`), { recursive: true })
    return new Daemon({ ...daemon.options, program: program ?? '' })
  })
  t.teardown(() => Promise.all(older.map(daemon => daemon.end('SIGKILL'))))
  for (const daemon of older) daemon.start()
  await Promise.all(older.map(daemon => daemon.ready()))
  const { url } = nodes[0]
  await until('the cluster takes scopes', () => create(url, 'zones', { name: 'corp.example' }))
  const networkId = await createScope(url, smallNetwork(1), { lease_time: 3600 })
  const ids: string[] = []
  for (const [n, ip] of STATIC.entries())
    ids.push((await create(url, 'allocations', { ip, mac_address: macOf(n) })).id)

  const devices: Device[] = []
  for (let n = 0; n < 6; n++) {
    const running = (await Client.plug(lab, 'a', macOf(n))).udhcpc()
    devices.push({ running, ip: (await running.bound()).ip, acks: 1 })
  }
  t.strictSame(
    devices.slice(0, 3).map(({ ip }) => ip),
    STATIC,
  )
  const awake = devices.filter(({ ip }) => ip !== STATIC[2])
  const renewAll = async (when: string) =>
    t.strictSame(
      await Promise.all(awake.map(renew)),
      awake.map(({ ip }) => ip),
      when,
    )

  for (const [at, { daemon }] of nodes.entries()) {
    await older[at]?.end('SIGTERM')
    await renewAll(`while node ${at + 1} is down`)
    daemon.start()
    await daemon.ready()
    await renewAll(`with ${at + 1} upgraded`)
  }
  await untilNewestVersion(nodes.map(({ url }) => url))
  await until('the lease time is shorter', async () => {
    const body = { lease_time: 120, ping_check: true }
    const path = `/api/v1/networks/${networkId}/dhcp`
    const { ranges } = (await call(url, path)).body as { ranges: string[] }
    return (await call(url, path, { method: 'PUT', body: { ...body, ranges } })).status === 200
  })
  await renewAll('under the new rules')
  for (const { running } of devices) t.notMatch(running.output(), /NAK|lease lost/)

  for (const id of ids) {
    await call(url, `/api/v1/allocations/${id}/release`, { method: 'POST', body: {} })
    const { ip, held_until } = (await call(url, `/api/v1/allocations/${id}`)).body as Record<
      string,
      string
    >
    t.ok(
      Date.parse(held_until ?? '') > Date.now() + 3_000_000,
      `${ip} is held as its client was told`,
    )
  }
})
