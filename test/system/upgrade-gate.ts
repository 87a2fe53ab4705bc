// The writes that release 1.3 adds: refused while a node is older, and taken once none is.
import type { Test } from 'tap'
import { call } from './http.js'
import { callAs } from './signed-in.js'
import { until } from './until.js'
import { SCOPE_CIDR, ZONE } from './upgrade-features.js'
import type { Site } from './upgrade-plan.js'

export type NewWrite = { method: string; path: string; body: object }
type Paths = { readonly [path: string]: { readonly patch?: object } }

/** The second comes from a leader that is still old. */
const WAITING = /^(?:version-gate|not-understood)$/

/** To be asked of the older release, after `fillFeatures`. Empty if it has no zones, or these writes too. */
export async function newWritesOf({ url }: Site): Promise<NewWrite[]> {
  const { paths } = (await call(url, '/openapi.json')).body as { paths: Paths }
  const record = paths['/api/v1/zones/{name}/records/{id}']
  if (record === undefined || record.patch !== undefined) return []
  const records = (await call(url, `${ZONE}/records`)).body as { id: string; type: string }[]
  const networks = (await call(url, '/api/v1/networks')).body as { id: string; cidr: string }[]
  const alias = `${ZONE}/records/${records.find(({ type }) => type === 'CNAME')?.id}`
  const scope = `/api/v1/networks/${networks.find(({ cidr }) => cidr === SCOPE_CIDR)?.id}/dhcp`
  const add = (body: object): NewWrite => ({ method: 'POST', path: `${ZONE}/records`, body })
  const rules = [{ name: 'phones', match: { mac: ['00:04:f2:*'] }, deny: true }]
  return [
    add({ name: 'lab.example', type: 'CAA', data: '0 issue "ca.example"' }),
    add({ name: 'annex.lab.example', type: 'NS', data: 'ns.annex.example' }),
    add({ name: 'odd.lab.example', type: 'TYPE65280', data: '\\# 1 07' }),
    add({ name: 'brief.lab.example', type: 'A', data: '192.168.5.9', ttl: 30 }),
    add({ name: 'labels.lab.example', type: 'TXT', strings: ['txtvers=1', 'rp=labels'] }),
    { method: 'PATCH', path: alias, body: { data: 'note.lab.example' } },
    { method: 'PATCH', path: ZONE, body: { ns_ttl: 86_400 } },
    { method: 'PATCH', path: scope, body: { rules } },
  ]
}

/** @param site an upgraded node of a cluster that still has an older one */
export async function checkRefused(t: Test, site: Site, writes: readonly NewWrite[]) {
  for (const { method, path, body } of writes)
    t.match(
      await callAs(site.token, site.url, path, { method, body }),
      { status: 503, body: { reason: WAITING } },
      `${JSON.stringify(body)} waits for the last node`,
    )
}

export async function checkTaken(t: Test, site: Site, writes: readonly NewWrite[]) {
  for (const { method, path, body } of writes) {
    const answer = await until(`${path} is past the gate`, async () => {
      const tried = await callAs(site.token, site.url, path, { method, body })
      return tried.status !== 503 && tried
    })
    t.has(answer, { status: method === 'POST' ? 201 : 200, body }, JSON.stringify(body))
  }
}
