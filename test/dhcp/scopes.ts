// Sets up scopes and reads their leases through the API of a real node.
import { create } from '../dns/nodes.js'
import { type Allocation, call } from '../system/http.js'

export type Lease = Allocation & { readonly mac_address: string; readonly dhcp: boolean }
type Plan = { readonly cidr: string; readonly gateway: string; first: string; last: string }

/** The lab's network 10.N.0.0/24, with a range from .100 to .199. */
export function smallNetwork(n: number): Plan {
  const [gateway, first, last] = [`10.${n}.0.1`, `10.${n}.0.100`, `10.${n}.0.199`]
  return { cidr: `10.${n}.0.0/24`, gateway, first, last }
}

export const LARGE_NETWORK: Plan = {
  cidr: '10.64.0.0/16',
  gateway: '10.64.0.1',
  first: '10.64.1.0',
  last: '10.64.254.255',
}

/** Makes the network, its range and its scope. @returns the network's id */
export async function createScope(url: string, plan: Plan, settings: object = {}): Promise<string> {
  const { cidr, gateway, first, last } = plan
  const { id } = await create(url, 'networks', { cidr, gateway })
  const range = await create(url, 'ranges', { network_id: id, first, last, name: 'clients' })
  const body = { ranges: [range.id], ...settings }
  const answer = await call(url, `/api/v1/networks/${id}/dhcp`, { method: 'PUT', body })
  if (answer.status >= 300) throw new Error(`no scope for ${cidr}: ${JSON.stringify(answer.body)}`)
  return id
}

export async function leasesOf(url: string, networkId: string): Promise<Lease[]> {
  const leases: Lease[] = []
  let path: string | undefined = `/api/v1/networks/${networkId}/dhcp/leases?limit=1000`
  while (path !== undefined) {
    const { status, headers, body } = await call(url, path)
    if (status !== 200) throw new Error(`${path} answered ${status}: ${JSON.stringify(body)}`)
    leases.push(...(body as Lease[]))
    path = /(\/api\/v1[^>]*)>; rel="next"/.exec(headers.get('link') ?? '')?.[1]
  }
  return leases
}
