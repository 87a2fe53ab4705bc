// Starts real nodes that answer DNS on loopback, and gives them a zone.
import type { Test } from 'tap'
import { Daemon, freePorts, makeCluster } from '../support/processes.js'
import { killOnTeardown, temporaryDirectory } from '../system/cluster-of-three.js'
import { call, createNetwork } from '../system/http.js'

export type DnsAddress = { readonly host: string; readonly port: number }
export type DnsNode = DnsAddress & { readonly daemon: Daemon; readonly url: string }
type Environment = { readonly [name: string]: string }

/** Not started yet. They answer on 127.0.0.1, 127.0.0.2 and so on, all on one port. */
export async function makeDnsNodes(
  directory: string,
  count: number,
  environment: Environment = {},
): Promise<DnsNode[]> {
  const daemons = await makeCluster({ directory, nodes: count })
  const taken = daemons.map(daemon => Number(new URL(daemon.url).port))
  const port = (await freePorts(count + 1)).find(free => !taken.includes(free)) as number
  return daemons.map(({ options, url }, position) => {
    const host = `127.0.0.${position + 1}`
    const variables = { IPAM_DNS_LISTEN: `${host}:${port}`, ...environment }
    return { host, port, url, daemon: new Daemon({ ...options, environment: variables }) }
  })
}

/** Resolves when all are ready. They are killed when the test ends. */
export async function startDnsNodes(
  t: Test,
  count: number,
  environment: Environment = {},
): Promise<[DnsNode, ...DnsNode[]]> {
  const nodes = await makeDnsNodes(temporaryDirectory(t), count, environment)
  const daemons = nodes.map(node => node.daemon)
  killOnTeardown(t, daemons)
  for (const daemon of daemons) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))
  return nodes as [DnsNode, ...DnsNode[]]
}

/** @throws unless the status is 201 */
export async function create(url: string, path: string, body: object): Promise<{ id: string }> {
  const answer = await call(url, `/api/v1/${path}`, { method: 'POST', body })
  if (answer.status === 201) return answer.body as { id: string }
  throw new Error(`${path} answered ${answer.status}: ${JSON.stringify(answer.body)}`)
}

/** Makes the network 10.0.0.0/8 and its zone corp.example. @returns the network's id */
export async function createCorpZone(url: string): Promise<string> {
  const { id } = await createNetwork(url, '10.0.0.0/8')
  await create(url, 'zones', { name: 'corp.example', networks: ['10.0.0.0/8'] })
  return id
}

/** @param series such as `ipam_dns_answers_total{rcode="NOERROR"}` */
export async function metricOf(url: string, series: string): Promise<number> {
  const lines = String((await call(url, '/metrics')).body).split('\n')
  return Number(lines.find(line => line.startsWith(`${series} `))?.slice(series.length))
}
