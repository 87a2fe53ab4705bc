// The cluster as the drivers use it: a request goes from node to node until one decides it, or a deadline has passed.
import { readFileSync } from 'node:fs'
import { BlockList, isIP } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  type Api,
  type ApiRequest,
  Client,
  RefusedError,
  UnreachableError,
} from '../client/index.js'

export type ClusterOptions = {
  readonly servers: readonly string[]
  /** Read for each request, so a new token needs no restart. */
  readonly tokenFile: string | null
  /** Default: the system's authorities. */
  readonly caFile: string | null
  /** What the user calls `caFile`. */
  readonly caOptionName: string
}

/** The requests for one call of a container engine. They throw RefusedError, or UnreachableError at the deadline. */
export type Calls = Pick<Client, 'call'>

/** The driver's options name something that the cluster does not have, or does not show to the token. */
export class NotFoundError extends Error {
  override readonly name = 'NotFoundError'
}

/** A container that gets no address fails within 10 seconds. */
const DEADLINE_MS = 8000
const ATTEMPT_MS = 2500
/** Less than an attempt, so that a node without a majority has the time to say so. */
const REQUEST_TIMEOUT_SECONDS = 2
const PAUSE_MS = 100
/** Too many requests; and what a node, or a proxy before it, says when another node may do better. */
const PASSING_STATUSES = new Set([429, 502, 503, 504])

export class Cluster {
  readonly #clients: readonly Client[]
  /** The position of the node that is asked first: the last that answered. */
  #preferred = 0

  constructor({ servers, tokenFile, caFile, caOptionName }: ClusterOptions) {
    const ca = caFile === null ? null : readFileSync(caFile, 'utf8')
    this.#clients = servers.map(url => new Client({ servers: [url], tokenFile, ca, caOptionName }))
  }

  /** Starts a deadline, which all requests through the result share. */
  begin(): Calls {
    const deadline = performance.now() + DEADLINE_MS
    return { call: request => this.#retry(request as ApiRequest, deadline) }
  }

  async #retry<Answer>(request: ApiRequest, deadline: number): Promise<Answer> {
    // One key for all attempts: one that arrives late must not take again what has been let go since.
    const key = request.method === 'GET' ? {} : { idempotencyKey: crypto.randomUUID() }
    const asked = { ...request, ...key, requestTimeoutSeconds: REQUEST_TIMEOUT_SECONDS }
    const reasons = new Set<string>()
    for (let attempt = this.#preferred; performance.now() < deadline; attempt++) {
      const position = attempt % this.#clients.length
      const client = this.#clients[position] as Client
      const timeoutMs = Math.max(1, Math.ceil(Math.min(ATTEMPT_MS, deadline - performance.now())))
      try {
        const { answer } = await client.callWithHeaders<Answer>({
          ...asked,
          timeoutMs,
        })
        this.#preferred = position
        return answer
      } catch (error) {
        if (!isPassing(error)) throw error
        reasons.add(error.message)
      }
      if (position === this.#clients.length - 1) await sleep(PAUSE_MS)
    }
    throw new UnreachableError(
      `the IPAM cluster did not decide in ${DEADLINE_MS / 1000} seconds: ${[...reasons].join('; ')}`,
    )
  }
}

function isPassing(error: unknown): error is Error {
  if (error instanceof RefusedError) return PASSING_STATUSES.has(error.status)
  return error instanceof UnreachableError
}

/** @throws NotFoundError */
export async function findNetwork(
  calls: Calls,
  { cidr, vrf = 'default' }: { readonly cidr: string; readonly vrf?: string | undefined },
): Promise<Api.Network> {
  const query = { cidr, vrf }
  const [network] = await calls.call({ method: 'GET', path: '/api/v1/networks', query })
  if (network !== undefined) return network
  throw new NotFoundError(`the VRF ${vrf} has no network ${cidr}, or the token may not see it`)
}

/** @param wanted a range's name, its `first-last`, or a CIDR that contains it and no other @throws NotFoundError */
export async function findRange(
  calls: Calls,
  network: Api.Network,
  wanted: string,
): Promise<Api.Range> {
  const query = { network_id: network.id }
  const ranges = await calls.call({ method: 'GET', path: '/api/v1/ranges', query })
  const [range, ...others] = ranges.filter(
    ({ name, first, last }) =>
      wanted === name ||
      wanted === `${first}-${last}` ||
      (contains(wanted, first) && contains(wanted, last)),
  )
  if (range !== undefined && others.length === 0) return range
  const count = range === undefined ? 'no range' : 'more than one range in'
  throw new NotFoundError(`the network ${network.cidr} has ${count} ${wanted}`)
}

/** False too if either is malformed. */
export function contains(cidr: string, ip: string): boolean {
  const [, first = '', length] = /^(.+)\/(\d+)$/.exec(cidr) ?? []
  const version = isIP(first)
  if (version === 0 || version !== isIP(ip) || Number(length) > (version === 4 ? 32 : 128))
    return false
  const family = version === 4 ? 'ipv4' : 'ipv6'
  const list = new BlockList()
  list.addSubnet(first, Number(length), family)
  return list.check(ip, family)
}

/** `10.0.0.7/24`: the form in which an interface is given its address. */
export function withPrefixLength(ip: string, cidr: string): string {
  return ip + cidr.slice(cidr.indexOf('/'))
}

/** A holder keeps its address after a split or a move, but an interface in this network could not use it. */
export function requireInNetwork(holder: string, ip: string, cidr: string): void {
  if (contains(cidr, ip)) return
  throw new Error(
    `${holder} has ${ip}, which is no longer in ${cidr}: use its new network, or run ipam release --holder ${holder}`,
  )
}
