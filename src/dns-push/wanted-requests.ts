// The two requests that read record sets from ipam. They turn every doubtful answer into an error that names its cause.
import { type Api, type ApiRequest, type Client, RefusedError } from '../client/index.js'
import { orAborted } from '../lib/index.js'
import { DoubtfulNamesError } from './record-set.js'

/** The zones' names travel in the URL, and a node accepts 16 KB for all of a request's headers. */
const ZONES_CHARACTERS_MAX = 12_000

export type WantedOptions = {
  /** Names, or the CIDRs of reverse zones. */
  readonly zones: readonly string[]
  /** Whether the names that DHCP clients chose are wanted too. */
  readonly leases: boolean
}

export class WantedRequests {
  constructor(
    private readonly client: Client,
    private readonly options: WantedOptions,
  ) {}

  async page(
    zone: string,
    start: string | undefined,
    signal: AbortSignal,
  ): Promise<Api.RecordSetPage> {
    const path = '/api/v1/zones/{name}/record-sets'
    const query = { start, leases: this.options.leases }
    const page = await this.#get<Api.RecordSetPage>({ path, params: { name: zone }, query }, signal)
    if (page.next === undefined) throw malformedError()
    return page
  }

  /** @param since undefined to get only the present position */
  async changes(since: string | undefined, signal: AbortSignal): Promise<Api.RecordSetChanges> {
    const zones = this.options.zones.join(',')
    if (encodeURIComponent(zones).length > ZONES_CHARACTERS_MAX)
      throw new DoubtfulNamesError(
        `the names of the zones are longer than ${ZONES_CHARACTERS_MAX} characters together; divide them among several commands`,
      )
    const request = {
      path: '/api/v1/record-set-changes',
      query: { zones, since, leases: this.options.leases },
    }
    const changes = await this.#get<Api.RecordSetChanges>(request, signal)
    if (typeof changes.position !== 'string') throw malformedError()
    return changes
  }

  async #get<Body extends Pick<Api.RecordSetPage, 'names'>>(
    request: Omit<ApiRequest, 'method'>,
    signal: AbortSignal,
  ): Promise<Body> {
    signal.throwIfAborted()
    const sent = this.client.callWithHeaders<Body | undefined>({ ...request, method: 'GET' })
    const { answer } = await orAborted(sent, signal).catch(error => {
      throw explain(error)
    })
    if (answer === undefined || !Array.isArray(answer?.names)) throw malformedError()
    return answer
  }
}

function explain(error: unknown): unknown {
  if (error instanceof SyntaxError) return malformedError()
  if (!(error instanceof RefusedError)) return error
  const { status, message, path, body, reason } = error
  if (status !== 403) return error
  const advice = 'pushing needs permission to view each zone and every address that it covers'
  return new RefusedError(status, `${message}; ${advice}`, path, body, reason)
}

function malformedError(): DoubtfulNamesError {
  return new DoubtfulNamesError("the server's answer is not a complete list of record sets")
}
