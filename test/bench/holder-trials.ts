// Bad days for holders, on real nodes. Each trial throws if an address goes to two holders, is lost or stays taken.
import { deepStrictEqual, ok, strictEqual } from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Api, Client } from '../../src/client/index.js'
import type { Daemon } from '../support/processes.js'
import { leaderAmong } from '../system/cluster-of-three.js'
import { createNetwork } from '../system/http.js'
import { RawClient, requestBytes } from './raw-client.js'

const HOSTS = 10
const TAKE = '/api/v1/allocations'
const RETRY_PAUSE_MS = 50
const RETRIES_MAX = 1200
const WORKERS_PER_HOST = 6
/** A host with this many containers only stops them. */
const CONTAINERS_MAX = 200
const CUT_SHARE = 0.05
/** A host cleans up after this many of its requests. */
const CLEAN_UP_EVERY = 100

/** Addresses by holder. */
type Held = Map<string, string>

/** One caller's connection. It moves on to the next node whenever it is cut. */
class Caller {
  #connection: RawClient | null = null

  constructor(
    readonly urls: readonly string[],
    private turn: number,
  ) {}

  /** Asks until a node answers, with no Idempotency-Key: the holder's name must do. */
  async ask<Answer>(path: string, body: object): Promise<Answer> {
    for (let retries = 0; retries < RETRIES_MAX; retries++) {
      const answer = await this.#open().then(
        connection => connection.ask(this.#bytes(path, body)),
        (error: Error) => error,
      )
      if (!(answer instanceof Error) && answer.status !== 503) {
        ok(answer.status < 300, `${path}: ${answer.status} ${answer.body}`)
        return JSON.parse(answer.body.toString())
      }
      this.cut()
      await sleep(RETRY_PAUSE_MS)
    }
    throw new Error(`No node answered ${path}.`)
  }

  /** Hangs up without the answer, so that nobody knows whether the request took effect. */
  async sendAndCut(path: string, body: object): Promise<void> {
    const connection = await this.#open()
    connection.send(this.#bytes(path, body))
    this.cut()
  }

  cut(): void {
    this.#connection?.close()
    this.#connection = null
    this.turn += 1
  }

  async #open(): Promise<RawClient> {
    this.#connection ??= await RawClient.open(this.#url('/'))
    return this.#connection
  }

  #bytes(path: string, body: object): Buffer {
    return requestBytes('POST', this.#url(path), body)
  }

  #url(path: string): URL {
    return new URL(path, this.urls[this.turn % this.urls.length])
  }
}

/**
 * All holders ask at once. Each throws its first answer away and asks the next node; the leader is killed when a
 * quarter have got that far, and started again at the end.
 * @returns the seconds until the last one was served
 */
export async function rush(daemons: readonly Daemon[], holders: number): Promise<number> {
  const urls = daemons.map(({ url }) => url)
  const leader = await leaderAmong(daemons)
  const { id } = await createNetwork(leader.url, '10.1.0.0/16')
  const served: Held = new Map()
  let lost = 0
  const started = performance.now()
  const serve = async (n: number) => {
    const body = { network_id: id, holder: `rush/host-${n % HOSTS}/${n}` }
    const caller = new Caller(urls, n)
    const first = await caller.ask<Api.Allocation>(TAKE, body)
    caller.cut()
    const killed = ++lost === Math.ceil(holders / 4) ? leader.end('SIGKILL') : null
    const { ip } = await caller.ask<Api.Allocation>(TAKE, body)
    caller.cut()
    strictEqual(ip, first.ip, `${body.holder} is given the same again`)
    served.set(body.holder, ip)
    await killed
  }
  await Promise.all(Array.from({ length: holders }, (_, n) => serve(n)))
  const seconds = (performance.now() - started) / 1000
  leader.start()
  await leader.ready()
  strictEqual(new Set(served.values()).size, holders, 'each has an address of its own')
  await expectOnly(new Client({ servers: urls }), id, served)
  return seconds
}

type Churn = {
  readonly client: Client
  readonly networkId: string
  /** Of all hosts' running containers. */
  readonly addresses: Set<string>
  readonly counts: { requests: number; cut: number; cleanUps: number; cleaned: number }
}

/** Starts and stops containers, and does not repeat a request that was cut: only its clean-up finds what leaked. */
class Host {
  readonly running: Held = new Map()
  readonly #starting = new Set<string>()
  #requests = 0

  constructor(
    readonly prefix: string,
    readonly churn: Churn,
  ) {}

  async step(caller: Caller): Promise<void> {
    const n = ++this.#requests
    const isCut = Math.random() < CUT_SHARE
    if (isCut) this.churn.counts.cut += 1
    const stopped = [...this.running][Math.floor(Math.random() * CONTAINERS_MAX)]
    if (stopped === undefined) await this.#start(caller, `${this.prefix}${n}`, isCut)
    else await this.#stop(caller, stopped, isCut)
    if (n % CLEAN_UP_EVERY === 0) await this.cleanUp()
  }

  async #start(caller: Caller, holder: string, isCut: boolean): Promise<void> {
    const { networkId, addresses } = this.churn
    const body = { network_id: networkId, holder }
    if (isCut) return caller.sendAndCut(TAKE, body)
    this.#starting.add(holder)
    const { ip } = await caller.ask<Api.Allocation>(TAKE, body)
    ok(!addresses.has(ip), `${holder} was given ${ip}, which a running container has`)
    addresses.add(ip)
    this.running.set(holder, ip)
    this.#starting.delete(holder)
  }

  async #stop(caller: Caller, [name, ip]: [string, string], isCut: boolean): Promise<void> {
    this.running.delete(name)
    this.churn.addresses.delete(ip)
    const [path, body] = ['/api/v1/holders/release', { name, network_id: this.churn.networkId }]
    await (isCut ? caller.sendAndCut(path, body) : caller.ask(path, body))
  }

  /** What starts after the list of containers was made is protected by the revision alone. */
  async cleanUp(): Promise<void> {
    const { client, counts } = this.churn
    const query = { limit: 1 }
    const { revision } = await client.call({ method: 'GET', path: '/api/v1/holders', query })
    const keep = [...this.running.keys(), ...this.#starting]
    let after: string | undefined
    do {
      const body = { prefix: this.prefix, keep, revision, after }
      const answer = await client.call({ method: 'POST', path: '/api/v1/holders/keep', body })
      counts.cleaned += answer.released
      after = answer.next ?? undefined
    } while (after !== undefined)
    counts.cleanUps += 1
  }
}

/** Random takes and releases beside clean-ups. Then the hosts reboot and clean up once more. */
export async function churn(urls: readonly string[], requests: number): Promise<Churn['counts']> {
  const client = new Client({ servers: urls })
  const { id: networkId } = await createNetwork(urls[0] ?? '', '10.2.0.0/16')
  const counts = { requests: 0, cut: 0, cleanUps: 0, cleaned: 0 }
  const shared = { client, networkId, addresses: new Set<string>(), counts }
  const hosts = Array.from({ length: HOSTS }, (_, n) => new Host(`churn/host-${n}/`, shared))
  const work = async (host: Host, turn: number) => {
    const caller = new Caller(urls, turn)
    while (counts.requests < requests) {
      counts.requests += 1
      await host.step(caller)
    }
    caller.cut()
  }
  await Promise.all(
    hosts.flatMap(host => Array.from({ length: WORKERS_PER_HOST }, (_, n) => work(host, n))),
  )
  // A write through each node, so that the requests that were cut there have been decided.
  for (const [n, url] of urls.entries()) await createNetwork(url, `10.3.${n}.0/24`)
  for (const host of hosts) await host.cleanUp()
  await expectOnly(client, networkId, new Map(hosts.flatMap(host => [...host.running])))
  for (const host of hosts) {
    host.running.clear()
    await host.cleanUp()
  }
  await expectOnly(client, networkId, new Map())
  return counts
}

async function expectOnly(client: Client, id: string, expected: Held): Promise<void> {
  const rows: Api.Holder[] = []
  let after: string | undefined
  do {
    const query = { network_id: id, after }
    const page = await client.call({ method: 'GET', path: '/api/v1/holders', query })
    rows.push(...page.holders)
    after = page.next ?? undefined
  } while (after !== undefined)
  deepStrictEqual(new Map(rows.map(({ name, value }) => [name, value])), expected)
  const path = '/api/v1/networks/{id}/stats'
  const stats = await client.call({ method: 'GET', path, params: { id } })
  strictEqual(stats.allocated_ips, expected.size, 'no address is taken without its holder')
}
