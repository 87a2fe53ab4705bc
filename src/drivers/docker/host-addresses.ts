// The addresses of one Docker host, held as `docker/HOST/MAC` or `docker/HOST/ip-…`: taken, let go, named and cleaned up.
import { isIPv6, SocketAddress } from 'node:net'
import { type Api, RefusedError } from '../../client/index.js'
import {
  type Calls,
  type Cluster,
  findNetwork,
  findRange,
  requireInNetwork,
  withPrefixLength,
} from '../cluster.js'
import { isForeign, type Origin, originField, requireOwnMachine } from '../origin.js'
import { type Endpoint, readEndpoints } from './engine.js'
import type { Pool } from './pools.js'

const LISTING_MS = 20_000
/** An engine that is starting asks for addresses before it answers. */
const GLANCE_MS = 1000
/** In place of a MAC. Then follows the address that was asked for, or else a random id. */
const NO_MAC = 'ip-'

export type HostOptions = Pick<Origin, 'machine'> & {
  readonly hostName: string
  readonly engineSocket: string
}

export class HostAddresses {
  readonly #cluster: Cluster
  readonly #engineSocket: string
  readonly #prefix: string
  readonly #origin: Origin
  /** Asked for since the clean-up began. Below command version 21, no revision protects a repeated request. */
  readonly #asked = new Set<string>()
  /** What a clean-up may still free: it has been sent, and not answered. */
  readonly #doomed = new Set<string>()

  constructor(options: HostOptions, cluster: Cluster) {
    this.#origin = { machine: options.machine }
    this.#cluster = cluster
    this.#engineSocket = options.engineSocket
    this.#prefix = `docker/${options.hostName}/`
  }

  /** @param mac empty for ipvlan @param ip Docker's --ip, or empty @returns the address with its prefix length */
  async take(pool: Pool, { mac, ip }: { mac: string; ip: string }): Promise<string> {
    const name = this.#prefix + (mac || NO_MAC + (ip || crypto.randomUUID()))
    this.#asked.add(name)
    const calls = this.#cluster.begin()
    const network = await findNetwork(calls, pool)
    if (ip === network.gateway) throw new Error(`${ip} is the gateway of ${network.cidr}`)
    const query = { name, network_id: network.id }
    const [held] = (await calls.call({ method: 'GET', path: '/api/v1/holders', query })).holders
    if (held !== undefined) await this.#refuseTwin(mac, held.value)
    // Taken anew, it has a later revision than that clean-up.
    if (held !== undefined && this.#doomed.has(name)) await release(calls, query)
    const range =
      ip === '' && pool.range !== '' ? await findRange(calls, network, pool.range) : null
    const place = range === null ? { network_id: network.id } : { range_id: range.id }
    const body = {
      ...place,
      ...(ip !== '' && { ip }),
      holder: name,
      ...(mac !== '' && { mac_address: mac }),
      ...originField(this.#origin),
    }
    const allocation = await calls.call({ method: 'POST', path: '/api/v1/allocations', body })
    const remedy = 'give each host its own IPAM_HOST_NAME'
    requireOwnMachine(allocation, this.#origin, { holder: name, remedy })
    requireInNetwork(name, allocation.ip, pool.cidr)
    return withPrefixLength(allocation.ip, pool.cidr)
  }

  /** Two containers with one --mac-address, or without a MAC and with one --ip, would be one holder, and have one address. */
  async #refuseTwin(mac: string, ip: string): Promise<void> {
    const twin = (await this.#endpoints(GLANCE_MS).catch(() => [])).find(
      endpoint => (mac === '' || endpoint.MacAddress === mac) && addressesOf(endpoint).includes(ip),
    )
    const what = mac === '' ? `address ${ip}` : `MAC address ${mac}`
    if (twin !== undefined) throw new Error(`${twin.Name} has the ${what} already`)
  }

  /** Does nothing unless this host holds the address. */
  async letGo({ vrf }: Pool, ip: string): Promise<void> {
    const calls = this.#cluster.begin()
    const found = await calls.call({
      method: 'GET',
      path: '/api/v1/allocations',
      query: { ip, vrf },
    })
    const own = found.filter(allocation => !isForeign(allocation, this.#origin))
    for (const { holders = [], network_id } of own) {
      const [name, ...others] = holders.filter(holder => holder.startsWith(this.#prefix))
      // Docker does not say which container of a shared address has gone. The clean-up finds out.
      if (name !== undefined && others.length === 0) await release(calls, { name, network_id, ip })
    }
  }

  /** Gives allocations without a host name that of their container. @returns the refusals */
  async nameAll(): Promise<string[]> {
    const { holders } = await this.#readHolders()
    const names = await this.#containerNames(holders)
    const refusals: string[] = []
    for (const { name, id, hostname: present } of holders) {
      const hostname = names.get(name)
      if (present !== null || hostname === undefined) continue
      const change = { params: { id }, body: { hostname } }
      try {
        const calls = this.#cluster.begin()
        await calls.call({ method: 'PATCH', path: '/api/v1/allocations/{id}', ...change })
      } catch (error) {
        if (!(error instanceof RefusedError)) throw error
        refusals.push(`${hostname}: ${error.message}`)
      }
    }
    return refusals
  }

  /**
   * Lets go of what was held before `settle`, and the engine does not list after it. One at a time.
   * @param settle waits until the engine lists all that it had been given @returns how many were let go
   */
  async cleanUp(settle: () => Promise<unknown>): Promise<number> {
    this.#asked.clear()
    const { holders, revision } = await this.#readHolders()
    await settle()
    const listed = await this.#containerNames(holders)
    const foreign = holders.filter(held => isForeign(held, this.#origin)).map(({ name }) => name)
    const keep = new Set([...listed.keys(), ...foreign, ...this.#asked])
    const gone = holders.filter(({ name }) => !keep.has(name))
    if (gone.length === 0) return 0
    for (const { name } of gone) this.#doomed.add(name)
    let released = 0
    let after: string | null = null
    do {
      const body: Api.HolderCleanUp = {
        prefix: this.#prefix,
        keep: [...keep],
        revision,
        ...(after && { after }),
      }
      const calls = this.#cluster.begin()
      const page = await calls.call({ method: 'POST', path: '/api/v1/holders/keep', body })
      released += page.released
      after = page.next
    } while (after !== null)
    this.#doomed.clear()
    return released
  }

  /** @returns with the revision of the first page */
  async #readHolders(after?: string): Promise<Api.HolderList> {
    const query = { prefix: this.#prefix, ...(after && { after }) }
    const page = await this.#cluster.begin().call({ method: 'GET', path: '/api/v1/holders', query })
    if (page.next === null) return page
    return { ...page, holders: [...page.holders, ...(await this.#readHolders(page.next)).holders] }
  }

  /** @param holders those without a MAC are known by their address @returns by holder */
  async #containerNames(holders: readonly Api.Holder[]): Promise<Map<string, string>> {
    const endpoints = await this.#endpoints(LISTING_MS)
    const names = new Map(
      endpoints.map(({ MacAddress, Name }) => [this.#prefix + MacAddress, Name]),
    )
    const byAddress = new Map(
      endpoints.flatMap(one => addressesOf(one).map(ip => [ip, one.Name] as const)),
    )
    for (const { name, value } of holders) {
      const container = byAddress.get(value)
      if (container !== undefined && name.startsWith(this.#prefix + NO_MAC))
        names.set(name, container)
    }
    return names
  }

  #endpoints(timeoutMs: number): Promise<Endpoint[]> {
    return readEndpoints(this.#engineSocket, AbortSignal.timeout(timeoutMs))
  }
}

/** Written as the cluster writes them: an --aux-address is listed as it was typed. */
function addressesOf({ IPv4Address, IPv6Address }: Endpoint): string[] {
  return [IPv4Address, IPv6Address]
    .map(text => text.replace(/\/\d+$/, ''))
    .map(ip => (isIPv6(ip) ? new SocketAddress({ address: ip, family: 'ipv6' }).address : ip))
}

function release(calls: Calls, body: { name: string; network_id: string; ip?: string }) {
  return calls.call({ method: 'POST', path: '/api/v1/holders/release', body })
}
