// The judge's requests: they fill a node with every kind of thing, read all of it, and take it apart.
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import type { OpenApiDocument } from '../../src/http/operations/openapi.js'
import { askEachKindOfStep } from '../http/contract/recorded-answers-permissions.js'
import { netboxAvailable, netboxBodies } from '../http/netbox/netbox-bodies.js'
import { fillFeatures } from '../system/upgrade-features.js'
import { askFields } from './field-steps.js'
import { askExamples, askOtherWrites, askReads, operationsOf } from './operations.js'
import type { Site } from './site.js'
import { withServer } from './with-server.js'

/** The old build's OpenAPI documents: ours, and NetBox's. */
export type Documents = readonly [OpenApiDocument, OpenApiDocument]

export async function fill(site: Site, document: OpenApiDocument): Promise<void> {
  const examples = await askExamples(site, document, 'first')
  // A member without grants.
  await site.addUser('outsider', 'member')
  await site.signIn('outsider')
  for (const [line, body] of examples) await site.ask(line, body, 'outsider')
  await site.ask('GET /api/v1/networks', undefined, null)
  await askEachKindOfStep(site)
  await askNetboxWrites(site)
  await askWritesOfOtherShapes(site)
  await askUpgradePlan(site)
}

export async function read(site: Site, documents: Documents): Promise<void> {
  await askReads(site, operationsOf(documents))
  await noteMetrics(site)
}

export async function takeApart(site: Site, documents: Documents): Promise<void> {
  await askOtherWrites(site, operationsOf(documents))
  await askFields(site)
  await site.signIn('admin')
  await askExamples(site, documents[0], 'last')
}

/** Zones, leases, holders and grants. The upgrade tests send their own requests, so a proxy signs and notes them. */
async function askUpgradePlan(site: Site): Promise<void> {
  const proxy = createServer(async (request, response) => {
    const sent = await text(request)
    const isJson = request.headers['content-type'] === 'application/json'
    const body = isJson ? JSON.parse(sent) : sent || undefined
    const line = `${request.method} ${request.url}`
    // It asks for an import's progress until that is over.
    const isRepeated = line.startsWith('GET /api/v1/imports/')
    const answer = await (isRepeated ? site.send('admin', line) : site.ask(line, body))
    response.writeHead(answer.status, answer.headers).end(answer.bytes)
  })
  await withServer(proxy, async url => {
    for (const path of await fillFeatures({ url, token: site.token })) await site.ask(`GET ${path}`)
  })
}

async function askNetboxWrites(site: Site): Promise<void> {
  const made: Record<string, number[]> = {}
  for (const [list, bodyOf] of Object.entries(netboxBodies)) {
    // The examples have a subnet there.
    const moved = (n: number) =>
      JSON.parse(JSON.stringify(bodyOf(n, made)).replaceAll('192.168.', '172.30.'))
    const first = await site.ask(`POST /api/${list}/`, moved(1))
    const second = await site.ask(`POST /api/${list}/`, moved(2))
    made[list] = [first.json.id, second.json.id]
    await site.ask(`POST /api/${list}/ again`, moved(1))
    for (const method of ['PATCH', 'PUT']) {
      const description = method
      await site.ask(`${method} /api/${list}/${first.json.id}/`, { ...moved(1), description })
      await site.ask(`${method} /api/${list}/`, [{ ...moved(2), id: second.json.id, description }])
    }
  }
  for (const [parent, action, , body] of netboxAvailable)
    await site.ask(`POST /api/${parent}/${made[parent]?.[1]}/${action}/`, body)
  const [inside, outside] = made['ipam/ip-addresses'] ?? []
  await site.ask(`PATCH /api/ipam/ip-addresses/${outside}/ with NAT`, { nat_inside: inside })
}

/** What the examples lack: IPv6 in a VRF, a hold, hard texts, and a pool's block as the highest IPv4 address. */
async function askWritesOfOtherShapes(site: Site): Promise<void> {
  const details = {
    description: '=Büro 北京, "3rd"\nfloor',
    tags: ['production', 'site=ulm'],
    custom_fields: { rack: 'r1', units: 2, spare: false },
  }
  await site.ask('POST /api/v1/vrfs', { name: 'six' })
  const network = { cidr: '2001:db8:6::/48', vrf: 'six', hold_hours: 48, ...details }
  const place = { network_id: (await site.ask('POST /api/v1/networks', network)).json.id }
  const host = { hostname: 'six-1', mac_address: '52:54:00:06:00:01', assigned_to: 'anna' }
  for (const shape of [host, { count: 3 }, { prefix_length: 64 }, { ttl_hours: 48 }])
    await site.ask('POST /api/v1/allocations', { ...place, ...details, ...shape })
  const { json: retired } = await site.ask('POST /api/v1/allocations', place)
  await site.ask(`POST /api/v1/allocations/${retired.id}/release`, {})
  const pools = [
    { name: 'high', pool_type: 'ipv4', cidr: '223.0.0.0/24', prefix_length: 30 },
    { name: 'wide', pool_type: 'ipv6', cidr: '2001:db8:100::/40', prefix_length: 48 },
  ]
  for (const { prefix_length, ...pool } of pools) {
    await site.ask('POST /api/v1/ip-pools', pool)
    const block = { prefix_length, allocated_to: 'router-1' }
    await site.ask(`POST /api/v1/ip-pools/${pool.name}/allocate`, block)
  }
}

/** Their names and types. The values are those of the machine. */
async function noteMetrics(site: Site): Promise<void> {
  const { text } = await site.send('admin', 'GET /metrics')
  const types = [...text.matchAll(/^# TYPE (\S+) (\S+)/gm)].map(([, name, type]) => [name, type])
  site.transcript.note('GET /metrics', Object.fromEntries(types))
}
