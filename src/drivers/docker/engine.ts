// What the plugin asks the Docker engine of its host, which tells an IPAM driver no more than a MAC address.
import { once } from 'node:events'
import { get, type IncomingMessage } from 'node:http'
import { json } from 'node:stream/consumers'

/** A container's interface in one Docker network. */
export type Endpoint = {
  readonly Name: string
  readonly MacAddress: string
  /** With or without its prefix length, or empty. */
  readonly IPv4Address: string
  readonly IPv6Address: string
}

type Network = {
  readonly Id: string
  readonly IPAM: {
    readonly Driver: string
    readonly Config?:
      | readonly { readonly AuxiliaryAddresses?: Readonly<Record<string, string>> }[]
      | null
  }
  readonly Containers: Readonly<Record<string, Endpoint>>
}

const CONNECT_EVENTS = encodeURIComponent(JSON.stringify({ type: ['network'], event: ['connect'] }))

/** Networks list an endpoint before its container runs. @throws rather than give a part of them */
export async function readEndpoints(socketPath: string, signal: AbortSignal): Promise<Endpoint[]> {
  const read = async (path: string) => json(await open(socketPath, path, signal))
  const endpoints: Endpoint[] = []
  for (const { Id, IPAM } of (await read('/networks')) as Network[]) {
    if (IPAM.Driver === 'default') continue
    const { Containers } = (await read(`/networks/${Id}`)) as Network
    endpoints.push(...Object.values(Containers))
    // Without a MAC, a request for an --aux-address looks like a container's, so it is held like one.
    for (const { AuxiliaryAddresses } of IPAM.Config ?? [])
      for (const [Name, ip] of Object.entries(AuxiliaryAddresses ?? {}))
        endpoints.push({ Name, MacAddress: '', IPv4Address: ip, IPv6Address: ip })
  }
  return endpoints
}

/** Yields at first, and then when containers have joined networks; once for all that joined while the caller was busy. */
export async function* connections(socketPath: string): AsyncIterable<void> {
  const events = await open(socketPath, `/events?filters=${CONNECT_EVENTS}`)
  try {
    yield
    for await (const _ of events) yield
  } finally {
    events.destroy()
  }
}

async function open(socketPath: string, path: string, signal?: AbortSignal) {
  const request = get({ socketPath, path, signal, agent: false })
  // A later error also ends the response, whose reader reports it.
  request.on('error', () => undefined)
  const [response] = (await once(request, 'response')) as [IncomingMessage]
  if (response.statusCode === 200) return response
  response.destroy()
  throw new Error(`the engine answered ${path} with ${response.statusCode}`)
}
