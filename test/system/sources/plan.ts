// Reads the address plan as a client sees it, and runs the CLI against it.
import type { Api } from '../../../src/client/types/index.js'
import { ipam, type Run } from '../../support/command-line.js'
import { call } from '../http.js'

export type Plan = {
  readonly networks: readonly Api.Network[]
  readonly allocations: readonly Api.Allocation[]
  readonly reservations: readonly Api.Reservation[]
}

/** A client of one node, or of several if `url` is a comma-separated list. */
export class PlanClient {
  readonly environment: { readonly [name: string]: string }
  readonly #url: string
  readonly #headers: { readonly [name: string]: string }

  constructor(url: string, home: string, token?: string) {
    this.environment = { IPAM_SERVER: url, HOME: home, ...(token ? { IPAM_API_TOKEN: token } : {}) }
    this.#url = url.split(',')[0] ?? url
    this.#headers = token ? { authorization: `Bearer ${token}` } : {}
  }

  attempt(line: string): Promise<Run> {
    return ipam(line.split(' '), this.environment)
  }

  /** @throws unless the command succeeds */
  async run(line: string): Promise<string> {
    const { code, out, err } = await this.attempt(line)
    if (code !== 0) throw new Error(`ipam ${line} exited with ${code}: ${out}${err}`)
    return out
  }

  /** @throws unless the status is 200 */
  async get<Body>(path: string): Promise<Body> {
    const { status, body } = await call(this.#url, `/api/v1/${path}`, { headers: this.#headers })
    if (status !== 200) throw new Error(`${path} answered ${status}: ${JSON.stringify(body)}`)
    return body as Body
  }

  async plan(): Promise<Plan> {
    return {
      networks: await this.get('networks'),
      allocations: await this.get('allocations'),
      reservations: await this.get('reservations'),
    }
  }

  /** One line for each network, such as `10.0.1.0/24 aws missing`, in sorted order. */
  async networks(): Promise<string[]> {
    const networks = await this.get<Api.Network[]>('networks')
    return networks.map(network => describe(network.cidr, network)).sort()
  }

  /** One line for each allocated address, such as `10.0.1.5 web-1 git`, in sorted order. */
  async hosts(): Promise<string[]> {
    const allocations = await this.get<Api.Allocation[]>('allocations')
    return allocations.map(host => describe(`${host.ip} ${host.hostname}`, host)).sort()
  }
}

function describe(name: string, entry: Api.Network | Api.Allocation): string {
  return [name, entry.source, entry.missing_since && 'missing'].filter(Boolean).join(' ')
}

/** The id in the line that an applied import prints. */
export function importIdIn(output: string): string {
  const id = /ipam import --undo (\S+)/.exec(output)?.[1]
  if (id === undefined) throw new Error(`nothing was imported: ${output}`)
  return id
}
