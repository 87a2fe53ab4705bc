// Test harness for the `/ipam` endpoints: a server over a real store, signed-in users, and helpers that create regions
// and hosts.
import type { Test } from 'tap'
import { Sealer, systemRandom } from '../../../src/auth/index.js'
import type { HttpOptions } from '../../../src/http/index.js'
import { uuidFromId } from '../../../src/lib/index.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { Harness, type Reply } from '../harness.js'
import { type OfficeHarness, startOffice } from '../subnet/office.js'

export class IpamHarness {
  readonly tokens: { readonly [name: string]: string }

  constructor(
    /** The underlying harness for the `/api` endpoints, which holds the server and its users. */
    readonly office: OfficeHarness,
    tokens: { readonly [name: string]: string },
  ) {
    this.tokens = tokens
  }

  get gateway(): StoreGateway {
    return this.office.harness.gateway
  }

  /**
   * Creates the region 10.X.Y.0/24.
   * @returns the id of its network
   */
  addRegion(x: number, y: number, name = `Region ${x}.${y}`, tags: readonly string[] = []): number {
    const outcome = this.gateway.apply({
      type: 'region.create',
      place: { cidr: `10.${x}.${y}.0/24` },
      region: { name, owner: null, description: null, tags },
    })
    if (outcome.ok && outcome.result.type === 'network') return outcome.result.network.id
    throw new Error(`no region was made: ${JSON.stringify(outcome)}`)
  }

  /**
   * Creates hosts at the lowest free addresses of a region.
   * @returns the ids of their allocations
   */
  addHosts(regionId: number, ...hostnames: string[]): number[] {
    const outcome = this.gateway.apply({
      type: 'hosts.create',
      regionId,
      hostnames,
      description: null,
      tags: [],
      facts: {},
    })
    if (outcome.ok && outcome.result.type === 'bulk')
      return outcome.result.allocations.map(({ id }) => id)
    throw new Error(`no hosts were made: ${JSON.stringify(outcome)}`)
  }

  /** The public UUID for an internal id. 'c-1' is the UUID of the test cluster. */
  uuid(kind: Parameters<typeof uuidFromId>[1], id: number): string {
    return uuidFromId('c-1', kind, id)
  }

  /** Sends a request as the named user. */
  callAs(name: string, method: string, path: string, body?: unknown, headers = {}): Promise<Reply> {
    return this.office.callWithToken(this.tokens[name] ?? '', method, path, body, headers)
  }
}

/** Starts a server with four signed-in users: admin, manager, and reader and other (both with the role "user"). */
export async function startIpam(
  t: Test,
  options: Partial<HttpOptions> = {},
  admission: Harness['admission'] = null,
): Promise<IpamHarness> {
  const gateway = await StoreGateway.open()
  t.teardown(() => gateway.store.close())
  const harness = new Harness(gateway)
  harness.sealer = new Sealer('a secret that all nodes of a test share', systemRandom)
  harness.admission = admission
  const office = await startOffice(t, options, harness)
  await office.addUser('other', 'user')
  const tokens: { [name: string]: string } = {}
  for (const name of ['admin', 'manager', 'reader', 'other'])
    tokens[name] = await office.token(name)
  return new IpamHarness(office, tokens)
}

/** The status and error code of an `/ipam` error response, such as "404 not_found". */
export function statusAndCode({ status, json }: Reply): string {
  return `${status} ${json?.error}`
}
