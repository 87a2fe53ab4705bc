// Docker's protocol for remote IPAM drivers: each call is a POST with JSON, and a refusal is 200 with `Error`.
import { createServer, type Server } from 'node:http'
import { text } from 'node:stream/consumers'
import { type Cluster, findNetwork, withPrefixLength } from '../cluster.js'
import type { HostAddresses } from './host-addresses.js'
import { findPool, gatewayOf, type PoolRequest, parsePoolId, poolIdOf } from './pools.js'

type Request = PoolRequest & { readonly PoolID?: string; readonly Address?: string }
export type Report = (line: string) => void

/** Docker makes up a MAC address if the driver asks for one, and ipvlan refuses an interface that has one. */
export type Driver = { readonly needsMac: boolean; readonly report: Report }

/** Since 27, Docker looks for overlapping routes only if the two differ. Its stored networks have the first. */
const SPACES = { LocalDefaultAddressSpace: 'ipam', GlobalDefaultAddressSpace: 'ipam-global' }

export function protocolServer(
  cluster: Cluster,
  addresses: HostAddresses,
  { needsMac, report }: Driver,
): Server {
  const fixedAnswers = new Map<string, object>([
    ['/Plugin.Activate', { Implements: ['IpamDriver'] }],
    ['/IpamDriver.GetCapabilities', { RequiresMACAddress: needsMac, RequiresRequestReplay: false }],
    ['/IpamDriver.GetDefaultAddressSpaces', SPACES],
  ])
  /** Next free networks that Docker has not used yet. It asks without end while one overlaps a route of the host. */
  const offered = new Set<string>()

  async function requestPool(request: Request): Promise<object> {
    const pool = await findPool(cluster.begin(), request)
    const id = poolIdOf(pool)
    if (!request.Pool && offered.delete(id))
      throw new Error(`Docker does not take ${pool.cidr}: it overlaps a route of this host`)
    if (!request.Pool) offered.add(id)
    return { PoolID: id, Pool: pool.cidr }
  }

  async function requestAddress({ PoolID = '', Address: ip = '', Options }: Request) {
    const pool = parsePoolId(PoolID)
    offered.delete(PoolID)
    if (Options?.RequestAddressType === 'com.docker.network.gateway')
      return withPrefixLength(gatewayOf(await findNetwork(cluster.begin(), pool), ip), pool.cidr)
    const mac = Options?.['com.docker.network.endpoint.macaddress'] ?? ''
    if (mac !== '' || !needsMac) return addresses.take(pool, { mac, ip })
    throw new Error(
      `${ip} is not for a container: reserve it in the IPAM, in place of --aux-address`,
    )
  }

  async function answer(path: string, body: string): Promise<object> {
    // Docker repeats a call after a lost connection, but without its body.
    if (body === '') throw new Error('the connection to the IPAM driver was lost; try again')
    const request: Request = JSON.parse(body)
    switch (path) {
      case '/IpamDriver.RequestPool':
        return requestPool(request)
      case '/IpamDriver.RequestAddress':
        return { Address: await requestAddress(request) }
      case '/IpamDriver.ReleaseAddress':
        if (request.Address) await addresses.letGo(parsePoolId(request.PoolID), request.Address)
        return {}
      case '/IpamDriver.ReleasePool':
        offered.delete(request.PoolID ?? '')
        return {}
      default:
        throw new Error(`the IPAM driver has no call ${path}`)
    }
  }

  // Docker keeps idle connections, and a call that meets one being closed comes again without its body.
  return createServer({ keepAliveTimeout: 0 }, async (request, response) => {
    const path = request.url ?? ''
    const answered = await text(request)
      .then(body => fixedAnswers.get(path) ?? answer(path, body))
      .catch(({ message }: Error) => {
        report(`${path} refused: ${message}`)
        return { Error: message }
      })
    response.setHeader('content-type', 'application/vnd.docker.plugins.v1+json')
    response.end(JSON.stringify(answered))
  })
}
