// A cluster for the tests of access. Its plan has two sides of one shape, so that one request can be aimed at either,
// and a grant can cover one and hide the other.

import { once } from 'node:events'
import { Agent, type IncomingMessage, request } from 'node:http'
import { setTimeout as wait } from 'node:timers/promises'
import type { Test } from 'tap'
import { ImportJob } from '../../../src/effects/index.js'
import { changeId } from '../../../src/http/history/change-id.js'
import type { Level } from '../../../src/ledger/index.js'
import { systemClock } from '../../../src/raft/index.js'
import { StoreGateway } from '../../support/store-gateway.js'
import type { Reply } from '../contract/recorded-answers-world.js'
import { Harness } from '../harness.js'
import { type OfficeHarness, startOffice } from '../subnet/office.js'

export type Side = 'blue' | 'red'
/**
 * Method and path, and a body: a string is sent as it is. `{name}` stands for one of a side's values or of the ids in
 * `plan`, `"{#name}"` for the same as a number, and `{n}` for a number that no earlier request had.
 */
export type Request = readonly [line: string, body?: unknown]
export type Case = {
  readonly request: Request
  /** The admin sends these first. What the last made is `{it}`, at `{revision}`, and the first `{first}`. */
  readonly given?: readonly Request[]
  /** The name under which later cases find what the request made. If it is refused, the admin makes that. */
  readonly keeps?: string
}

/** A stream never ends by itself, so it is read up to this word. */
export const LAST_WORD = 'the-last-change'
export const UNKNOWN_ID = '999999'

const sides = { blue: { side: 'blue', k: '1' }, red: { side: 'red', k: '2' } }

const post = (path: string, body: object): Request => [`POST /api/v1/${path}`, body]
const facts = { description: 'web of {side}', tags: ['web', 'only-{side}', 'tenant={side}-corp'] }
const host = { ...facts, hostname: 'web-{side}', assigned_to: '{side}-team', ttl_hours: 5 }
const held = { holder: 'web/1' }
const place = { ...facts, site: '{side}-site', role: '{side}-role', location: '{side}-town' }

/** What each side has, by the name under which its id is kept. */
const plan: { readonly [name: string]: Request } = {
  vrf: post('vrfs', { name: '{side}' }),
  vlans: ['POST /api/ipam/vlan-groups/', { name: '{side}-vlans', slug: '{side}-vlans' }],
  asns: [
    'POST /api/ipam/asn-ranges/',
    { name: '{side}-asns', slug: '{side}-asns', start: '{#k}000', end: '{#k}999' },
  ],
  targets: post('rtrd-pools', {
    name: '{side}-targets',
    pool_type: 'rt',
    format_type: 0,
    admin_value: '6500{k}',
    range_start: 1,
    range_end: 999,
  }),
  vlan: post('number-pools/{side}-vlans/allocate', { name: 'web-{side}', ...held }),
  asn: ['POST /api/ipam/asn-ranges/{asns}/available-asns/', {}],
  target: ['POST /api/ipam/route-targets/', { name: '6500{k}:1' }],
  zone: post('zones', { name: '{side}.example', networks: ['10.{k}.0.0/16'] }),
  record: post('zones/{side}.example/records', { name: 'www', type: 'TXT', data: 'web' }),
  parent: post('networks', { cidr: '10.{k}.0.0/21', ...place }),
  network: post('networks', {
    cidr: '10.{k}.1.0/24',
    gateway: '10.{k}.1.1',
    vlan: 'num-{vlan}',
    ...place,
  }),
  six: post('networks', { cidr: '2001:db8:{k}::/64', ...place }),
  inVrf: post('networks', { cidr: '192.168.0.0/24', vrf: '{side}', ...place }),
  pool: post('ip-pools', { name: '{side}-links', pool_type: 'ipv4', cidr: '10.{k}.8.0/24' }),
  block: post('ip-pools/{side}-links/allocate', {
    prefix_length: 30,
    allocated_to: 'web',
    ...held,
  }),
  address: post('allocations', { network_id: 'net-{network}', ip: '10.{k}.1.5', ...host }),
  addressInVrf: post('allocations', { network_id: 'net-{inVrf}', ...host, ...held }),
  addressOfSix: post('allocations', { network_id: 'net-{six}', ...host, ...held }),
  released: post('allocations', { network_id: 'net-{network}', ip: '10.{k}.1.6', ...host }),
  release: post('allocations/alloc-{released}/release', {}),
  outside: ['POST /api/ipam/ip-addresses/', { address: '172.16.{k}.5/32', dns_name: 'web-lone' }],
  range: post('ranges', { first: '10.{k}.1.200', last: '10.{k}.1.249', name: 'web', ...facts }),
  scope: ['PUT /api/v1/networks/net-{network}/dhcp', { ranges: ['range-{range}'] }],
  reservation: post('reservations', { cidr: '10.{k}.1.128/30', reason: 'web', ttl_hours: 5 }),
  run: post('allocations', {
    network_id: 'net-{network}',
    ip: '10.{k}.1.160',
    end_ip: '10.{k}.1.169',
  }),
}

const scan = post('sightings', {
  sightings: [{ ip: '10.{k}.17.9', mac_address: '02:00:00:00:0{k}:09', source: 'neighbor' }],
  scanned: ['10.{k}.17.0/24'],
})
/** Made more than a day before the plan, so that the address is silent by then. */
const earlier = {
  scanned: post('networks', { cidr: '10.{k}.17.0/24' }),
  silent: post('allocations', { ip: '10.{k}.17.5' }),
  scan,
}
const EARLIER_MS = 25 * 3_600_000

/** Scopes of each kind, which together cover the side. */
function scopesOf(side: Side): readonly object[] {
  const { k } = sides[side]
  const cidrs = [`10.${k}.0.0/16`, `2001:db8:${k}::/48`, `172.16.${k}.0/24`]
  return [
    { vrf: side },
    { zone: `${side}.example` },
    ...cidrs.map(cidr => ({ vrf: 'default', cidr })),
    ...['vlans', 'asns', 'targets'].map(name => ({ pool: `${side}-${name}` })),
  ]
}

export class AccessWorld {
  readonly #values = { blue: new Map<string, string>(), red: new Map<string, string>() }
  readonly #built = new Set<Side>()
  readonly #agent = new Agent({ keepAlive: true })
  readonly #counts = { blue: 100, red: 100 }
  #adminToken = ''

  private constructor(readonly office: OfficeHarness) {}

  /** A side that is not built has ids which stand for nothing. */
  static async open(t: Test, built: readonly Side[]): Promise<AccessWorld> {
    const gateway = await StoreGateway.open()
    const job = new ImportJob(
      { pollMs: 5 },
      {
        gateway,
        isLeader: () => true,
        runningImports: limit => gateway.store.reads.imports.running(limit),
        clock: systemClock,
        log: { warn: (_, message) => t.comment(message) },
      },
    )
    t.teardown(() => gateway.store.close())
    const world = new AccessWorld(await startOffice(t, { auth: 'required' }, new Harness(gateway)))
    t.teardown(() => {
      job.close()
      world.#agent.destroy()
    })
    for (const steps of [earlier, { ...plan, scan }]) {
      world.#adminToken = await world.office.token('admin')
      for (const side of built) {
        world.#built.add(side)
        for (const [name, step] of Object.entries(steps)) await world.make(name, step, side)
      }
      if (steps === earlier) gateway.timeMs += EARLIER_MS
    }
    return world
  }

  /** Gives the user the level on the side, through a team. */
  async grant(name: string, side: Side, level: Level): Promise<void> {
    await this.make('team', post('teams', { name: `${name}-team`, users: [name] }))
    for (const scope of scopesOf(side))
      await this.make('grant', post('grants', { team: `${name}-team`, scope, level }))
  }

  /** A token of the admin that is narrowed to the side. */
  async narrowedToken(side: Side, level: Level): Promise<string> {
    const { json, text } = await this.send(
      this.#adminToken,
      post('tokens', { scopes: scopesOf(side), level }),
    )
    if (typeof json.token !== 'string') throw new Error(`No token: ${text}`)
    return json.token
  }

  /** Sends a request as the admin, and keeps the id of what it made. @throws if it is refused */
  async make(name: string, step: Request, side: Side = 'blue'): Promise<void> {
    const reply = await this.send(this.#adminToken, step, side)
    if (reply.status >= 300) throw new Error(`${step[0]}: ${reply.status} ${reply.text}`)
    this.#keep(name, reply, side)
  }

  #keep(name: string, { json, headers }: Reply, side: Side): void {
    // Without its prefix, as NetBox's API writes it.
    if (json?.id) this.#values[side].set(name, String(json.id).replace(/^[a-z]+-(?=\d+$)/, ''))
    this.#values[side].set('revision', String(headers['ipam-revision'] ?? UNKNOWN_ID))
    const firstChange = { revision: Number(this.lookUp('revision', side)), n: 0 }
    this.#values[side].set('change', String(changeId(firstChange)))
  }

  /** Prepares the case and sends its request. */
  async run(token: string | null, one: Case, side: Side = 'blue'): Promise<Reply> {
    if (/\{#?n\}/.test(JSON.stringify(one))) this.#counts[side] += 1
    this.office.harness.gateway.timeMs += 1
    for (const name of ['it', 'revision', 'change', 'first']) this.#values[side].delete(name)
    for (const step of this.#built.has(side) ? (one.given ?? []) : []) {
      await this.make('it', step, side)
      if (step === one.given?.[0]) this.#values[side].set('first', this.lookUp('it', side))
    }
    const reply = await this.send(token, one.request, side)
    if (one.keeps === undefined) return reply
    if (reply.status < 300) this.#keep(one.keeps, reply, side)
    else if (this.#built.has(side)) await this.make(one.keeps, one.request, side)
    return reply
  }

  lookUp(name: string, side: Side): string {
    const known: { [name: string]: string } = { ...sides[side], n: String(this.#counts[side]) }
    const [, other] = name.split('red.')
    if (other !== undefined) return this.lookUp(other, 'red')
    return known[name] ?? this.#values[side].get(name) ?? UNKNOWN_ID
  }

  #fill(text: string, side: Side): string {
    return text
      .replaceAll(/"\{#([\w.]+)\}(\d*)"/g, (_, name, digits) => this.lookUp(name, side) + digits)
      .replaceAll(/\{([\w.]+)\}/g, (_, name) => this.lookUp(name, side))
  }

  /** Also waits for the end of an import that the request starts. */
  async send(
    token: string | null,
    [line, body]: Request,
    side: Side = 'blue',
    extraHeaders: object = {},
  ): Promise<Reply> {
    const [method, path = ''] = this.#fill(line, side).split(' ')
    const content = this.#fill(typeof body === 'string' ? body : (JSON.stringify(body) ?? ''), side)
    const type = typeof body === 'string' && /imports/.test(path) ? 'text/csv' : 'application/json'
    const headers = {
      host: 'localhost',
      'x-request-id': 'asked',
      'content-length': Buffer.byteLength(content),
      ...(body === undefined ? {} : { 'content-type': type }),
      ...(token === null ? {} : { authorization: `Bearer ${token}` }),
      ...extraHeaders,
    }
    const { port, gateway } = this.office.harness
    const sent = request({ host: '127.0.0.1', port, method, path, headers, agent: this.#agent })
    const [response] = await once(sent.end(content), 'response')
    const reply = await readReply(response, path.includes('?'))
    while (gateway.store.reads.imports.running(1).length > 0) await wait(5)
    return reply
  }
}

/** @param hasChanges whether a stream starts in the past; if not, there is nothing to wait for */
async function readReply(response: IncomingMessage, hasChanges: boolean): Promise<Reply> {
  const { statusCode: status = 0, headers } = response
  const type = headers['content-type'] ?? ''
  const isStream = type.startsWith('text/event-stream')
  let text = ''
  if (isStream && !hasChanges) response.destroy()
  else
    for await (const chunk of response.setEncoding('utf8')) {
      text += chunk
      if (isStream && text.includes(LAST_WORD) && text.endsWith('\n\n')) break
    }
  return { status, headers, text, json: /\bjson/.test(type) && text ? JSON.parse(text) : null }
}
