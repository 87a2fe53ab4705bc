// The writes that a command version changes: they wait or keep the old rule while a node is older, and work once none is.
import type { Test } from 'tap'
import { COMMAND_VERSION } from '../../src/ledger/index.js'
import { commandVersionOf } from './cluster-queries.js'
import { call } from './http.js'
import { callAs } from './signed-in.js'
import { SCOPE_CIDR, ZONE } from './upgrade-features.js'
import { type Import, runImport, type Site, WRITERS_PREFIX, write } from './upgrade-plan.js'

export type NewWrite = {
  readonly name: string
  /** Is called often while versions are mixed or held, and once afterwards. Until then it stores only among the writers. */
  send(site: Site): Promise<object>
  /** What the result of `send` matches while versions are mixed, and afterwards. */
  readonly mixed: object
  readonly upgraded: object
}

/** The second comes from a leader that is still old. */
const WAITING = { status: 503, body: { reason: /^(?:version-gate|not-understood)$/ } }
const HELD = {
  status: 503,
  body: { reason: 'version-gate', error: /upgrade\.hold on nodes 1, 2, 3/ },
}

/** Each is given a cluster of the older release, after `fillFeatures`. */
export const WRITES_BY_VERSION: ReadonlyMap<number, (site: Site) => Promise<NewWrite[]>> = new Map([
  [17, recordsAndRules],
  [18, nameFields],
  [19, zoneLimit],
  [20, restoredSiteAndWebhooks],
])

/** Those of the first version that the older release lacks. None if it has the newest. */
export async function newWritesOf(site: Site): Promise<NewWrite[]> {
  const olderVersion = await commandVersionOf(site.url)
  if (olderVersion === COMMAND_VERSION) return []
  for (const [version, prepare] of WRITES_BY_VERSION)
    if (version > olderVersion) return prepare(site)
  throw new Error(`no writes are listed for command version ${COMMAND_VERSION}`)
}

/** Stores what the older release has of these writes. */
export async function storeReleasedWrites(site: Site): Promise<void> {
  const olderVersion = await commandVersionOf(site.url)
  for (const [version, prepare] of WRITES_BY_VERSION)
    for (const { name, send } of version <= olderVersion ? await prepare(site) : []) {
      const { status } = (await send(site)) as { status: number }
      if (status >= 300) throw new Error(`the older release answered ${status} to ${name}`)
    }
}

/** @param site an upgraded node */
export async function checkNewWrites(
  t: Test,
  site: Site,
  writes: readonly NewWrite[],
  stage: 'mixed' | 'held' | 'upgraded',
): Promise<void> {
  for (const { name, send, mixed, upgraded } of writes) {
    const held = mixed === WAITING ? HELD : mixed
    t.match(await send(site), { mixed, held, upgraded }[stage], `${stage}: ${name}`)
  }
}

async function recordsAndRules({ url }: Site): Promise<NewWrite[]> {
  const records = (await call(url, `${ZONE}/records`)).body as { id: string; type: string }[]
  const networks = (await call(url, '/api/v1/networks')).body as { id: string; cidr: string }[]
  const alias = `${ZONE}/records/${records.find(({ type }) => type === 'CNAME')?.id}`
  const scope = `/api/v1/networks/${networks.find(({ cidr }) => cidr === SCOPE_CIDR)?.id}/dhcp`
  const hosts = (await call(url, '/api/v1/allocations')).body as { id: string; hostname: string }[]
  const host = `/api/v1/allocations/${hosts.find(({ hostname }) => hostname === 'printer')?.id}/dhcp`
  const add = (body: object): NewWrite => waiting('POST', `${ZONE}/records`, body)
  const rules = [{ name: 'phones', match: { mac: ['00:04:f2:*'] }, deny: true }]
  return [
    add({ name: 'lab.example', type: 'CAA', data: '0 issue "ca.example"' }),
    add({ name: 'annex.lab.example', type: 'NS', data: 'ns.annex.example' }),
    add({ name: 'odd.lab.example', type: 'TYPE65280', data: '\\# 1 07' }),
    add({ name: 'brief.lab.example', type: 'A', data: '192.168.5.9', ttl: 30 }),
    add({ name: 'labels.lab.example', type: 'TXT', strings: ['txtvers=1', 'rp=labels'] }),
    waiting('PATCH', alias, { data: 'note.lab.example' }),
    waiting('PATCH', ZONE, { ns_ttl: 86_400 }),
    waiting('PATCH', scope, { rules }),
    waiting('PATCH', scope, { shares_wire_with: ['192.168.7.0/24'], router: '192.168.5.2' }),
    waiting('PATCH', host, { lease_time: 600, other_macs: ['52:54:00:05:00:03'] }),
  ]
}

/** A write that the older release does not have. */
function waiting(method: 'POST' | 'PATCH', path: string, body: object): NewWrite {
  return {
    name: JSON.stringify(body),
    send: ({ token, url }) => callAs(token, url, path, { method, body }),
    mixed: WAITING,
    upgraded: { status: method === 'POST' ? 201 : 200, body },
  }
}

async function nameFields(site: Site): Promise<NewWrite[]> {
  const octets = `${WRITERS_PREFIX}40.0`
  const network = { vrf: 'writers', cidr: `${octets}.0/24` }
  const { id: network_id } = await write(site, '/api/v1/networks', network)
  const copy = { vrf: 'writers', pairs: [{ from: network.cidr, to: '192.0.2.0/24' }] }
  const meaningless = (field: string, value: string, code: string): NewWrite => {
    const custom_fields = { [field]: value }
    const request = { method: 'POST', body: { network_id, custom_fields } }
    return {
      name: `a ${field} that means nothing`,
      send: ({ token, url }) => callAs(token, url, '/api/v1/allocations', request),
      mixed: { status: 400, body: { reason: 'invalid', field: `custom_fields.${field}` } },
      upgraded: { status: 201, body: { custom_fields, warnings: [{ code }] } },
    }
  }
  return [
    meaningless('dns_only', 'both', 'dns-only-ignored'),
    meaningless('dns_ttl', '1h', 'dns-ttl-ignored'),
    waiting('POST', `${ZONE}/keys`, { name: 'certs', names: ['*'], types: ['TXT'] }),
    {
      name: 'the preview of a copy',
      send: ({ token, url }) =>
        callAs(token, url, '/api/v1/networks/copy', { method: 'POST', body: copy }),
      mixed: WAITING,
      upgraded: { status: 201, body: { kind: 'copy' } },
    },
    {
      name: 'the import of a capped dns_ttl',
      send: site => importCapped(site, `${octets}.200`),
      mixed: WAITING,
      upgraded: { status: 201, exported: { ttl_capped: true } },
    },
  ]
}

async function restoredSiteAndWebhooks(): Promise<NewWrite[]> {
  const send = async (site: Site): Promise<object> => {
    const tags = ['site=bonn-old']
    const network = { vrf: 'writers', cidr: `${WRITERS_PREFIX}60.0.0/24`, tags }
    const { id: network_id } = await write(site, '/api/v1/networks', network)
    const { id } = await write(site, '/api/v1/allocations', { network_id, tags })
    await write(site, `/api/v1/allocations/${id}/release`, {})
    await write(site, '/api/v1/sites/bonn-old/rename', { name: 'bonn-new' })
    const request = { method: 'POST', body: {} }
    const answer = await callAs(site.token, site.url, `/api/v1/allocations/${id}/restore`, request)
    // The lists of sites are compared with those of the older release, so none may remain.
    const deletion = `/api/v1/networks/${network_id}?with_contents=true`
    await callAs(site.token, site.url, deletion, { method: 'DELETE' })
    return answer
  }
  return [
    {
      name: 'a restore after the rename of a site',
      send,
      mixed: { status: 200, body: { tags: ['site=bonn-old'] } },
      upgraded: { status: 200, body: { tags: ['site=bonn-new'] } },
    },
    ...[{ format: 'slack' }, { authorization: 'Bearer abc' }, { actions: ['alert_escalated'] }].map(
      (fields): NewWrite => ({
        name: `a webhook with ${JSON.stringify(fields)}`,
        send: site => tryWebhook(site, fields),
        mixed: WAITING,
        upgraded: { status: 201 },
      }),
    ),
  ]
}

/** Deletes the webhook again, because the list of webhooks is compared with that of the older release. */
async function tryWebhook({ token, url }: Site, fields: object): Promise<object> {
  const body = { url: 'http://127.0.0.1:9/hook', actions: ['zone_deleted'], ...fields }
  const answer = await callAs(token, url, '/api/v1/webhooks', { method: 'POST', body })
  const location = answer.headers.get('location')
  if (location !== null) await callAs(token, url, location, { method: 'DELETE' })
  return answer
}

async function zoneLimit(site: Site): Promise<NewWrite[]> {
  const path = '/api/v1/zones'
  const zoneOf = (n: number): object => ({ name: `${WRITERS_PREFIX}z${n}.test`, vrf: 'writers' })
  // Reverse zones reach most of the earlier limit in a few requests.
  for (const [n, prefixLength] of [17, 17, 17, 18, 19].entries()) {
    const networks = [`${WRITERS_PREFIX}${50 + n}.0.0/${prefixLength}`]
    await write(site, path, { ...zoneOf(n), networks, reverse: true })
  }
  const { zones } = (await call(site.url, path)).body as { zones: unknown[] }
  for (let n = zones.length; n < 500; n++) await write(site, path, zoneOf(n))
  return [
    {
      name: 'the 501st zone',
      send: ({ token, url }) => callAs(token, url, path, { method: 'POST', body: zoneOf(500) }),
      mixed: { status: 409, body: { reason: 'too-many-zones', error: /500 zones.*upgrade\.hold/ } },
      upgraded: { status: 201 },
    },
  ]
}

/** @returns the answer to the upload and, if that was taken, the address as it is exported afterwards */
async function importCapped(site: Site, address: string): Promise<object> {
  const entry = { entry: 'address', vrf: 'writers', address, custom_fields: { dns_ttl: 86_400 } }
  const file = { revision: 1, entries: [{ ...entry, ttl_capped: true }] }
  // Without the time limit of `call`: a node's first preview starts several threads.
  const request = { method: 'POST', body: JSON.stringify(file) }
  const answer = await fetch(`${site.url}/api/v1/imports?name=capped.json`, request)
  const upload = { status: answer.status, body: await answer.json() }
  if (upload.status !== 201) return upload
  await runImport(site, (upload.body as Import).id, 'apply')
  const { body } = await call(site.url, '/api/v1/export?format=json&vrf=writers')
  const { entries } = body as { entries: { address?: string }[] }
  return { ...upload, exported: entries.find(each => each.address === address) }
}
