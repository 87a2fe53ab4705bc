// A plan of which the member anna is to see a part. All that she must not see is called "secret".
import type { Test } from 'tap'
import { ImportJob } from '../../../src/effects/index.js'
import { systemClock } from '../../../src/raft/index.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { Harness } from '../harness.js'
import { startOffice } from '../subnet/office.js'

export const OWN = '10.1.2.0/24'

export async function startWorld(t: Test, commandVersion?: number) {
  const gateway = await StoreGateway.open(':memory:', commandVersion)
  t.teardown(() => gateway.store.close())
  const office = await startOffice(t, { auth: 'required' }, new Harness(gateway))
  await office.addUser('anna', 'member')
  const as = (token: string) => (method: string, path: string, body?: unknown) =>
    office.callWithToken(token, method, `/api/v1${path}`, body)
  const tokens = { admin: await office.token('admin'), anna: await office.token('anna') }
  /** A request that must succeed. */
  const admin = async (method: string, path: string, body?: unknown) => {
    const { status, json, text } = await as(tokens.admin)(method, path, body)
    if (status >= 300) throw new Error(`${method} ${path}: ${text}`)
    return json
  }
  const network = async (cidr: string, description: string, vrf = 'default'): Promise<string> =>
    (await admin('POST', '/networks', { cidr, description, vrf })).id
  const allocate = (networkId: string, ip: string, hostname: string) =>
    admin('POST', '/allocations', { network_id: networkId, ip, hostname })
  const grant = async (cidr: string | undefined, level = 'manage', vrf = 'default') => {
    const { id } = await admin('POST', '/grants', { user: 'anna', scope: { vrf, cidr }, level })
    return () => admin('DELETE', `/grants/${id}`)
  }
  const upload = async (token: string, body: string) => {
    const headers = { authorization: `Bearer ${token}` }
    const url = `${office.harness.url}/api/v1/imports`
    return JSON.parse(await (await fetch(url, { method: 'POST', headers, body })).text())
  }
  const warnings: string[] = []
  const runImports = () => {
    const job = new ImportJob(
      { pollMs: 5 },
      {
        gateway,
        isLeader: () => true,
        runningImports: limit => gateway.store.reads.imports.running(limit),
        clock: systemClock,
        log: { warn: (_, message) => void warnings.push(message) },
      },
    )
    t.teardown(() => job.close())
  }
  const revision = () => gateway.store.appliedIndex()
  const helpers = { as, admin, network, allocate, grant, upload, runImports, warnings, revision }
  return { gateway, harness: office.harness, tokens, anna: as(tokens.anna), ...helpers }
}

/** Anna manages OWN, which has three hosts and lies in a hidden parent. */
export async function startPlan(t: Test) {
  const world = await startWorld(t)
  const { admin, network, allocate } = world
  await admin('POST', '/vrfs', { name: 'lab' })
  const parent = await network('10.1.0.0/16', 'secret parent')
  const own = await network(OWN, 'own')
  const other = await network('10.1.3.0/24', 'secret neighbour')
  const twin = await network(OWN, 'secret twin', 'lab')
  for (const n of [1, 2, 3]) {
    await allocate(parent, `10.1.9.${n}`, `host-secret-parent-${n}`)
    await allocate(own, `10.1.2.${n}`, `host-${n}`)
    await allocate(other, `10.1.3.${n}`, `host-secret-${n}`)
    await allocate(twin, `10.1.2.${n}`, `host-secret-twin-${n}`)
  }
  return { ...world, parent, own, other, twin, revoke: await world.grant(OWN) }
}
