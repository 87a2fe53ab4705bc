// The names and addresses by which clients and peers reach this node, for its own certificate.
import { isIP } from 'node:net'
import { hostname, networkInterfaces } from 'node:os'
import { domainToASCII } from 'node:url'
import type { Config } from './load.js'
import { isLoopbackHost, parseHostPort } from './values.js'

export type HostOptions = Pick<
  Config,
  'nodeId' | 'nodes' | 'listen' | 'peerListen' | 'listedHostNames' | 'publicUrl'
>
export type MemberAddresses = { readonly raftAddress: string; readonly apiAddress: string }

const EVERY_ADDRESS = ['0.0.0.0', '::']
const LOOPBACK = ['localhost', '127.0.0.1', '::1']

/** @param recorded this node's addresses in the cluster's member list, which the others dial */
export function ownHosts(options: HostOptions, recorded: MemberAddresses | null): string[] {
  const listed = options.nodes.find(node => node.nodeId === options.nodeId)
  const named = [listed, recorded]
    .flatMap(member => (member ? [member.apiAddress, member.raftAddress] : []))
    .map(certifiedHostOf)
  const bound = [...options.listen, ...options.peerListen].map(({ host }) => asCertified(host))
  const isEverywhere = bound.some(host => EVERY_ADDRESS.includes(host))
  return distinct([
    ...named,
    ...bound,
    ...options.listedHostNames,
    ...publicHosts(options),
    ...(isEverywhere || bound.some(isLoopbackHost) ? LOOPBACK : []),
    ...(isEverywhere && listed === undefined ? machineHosts() : []),
  ])
}

/** Those without which peers or clients would refuse the node. The others are a convenience. */
export function requiredHosts({
  nodes,
  nodeId,
  peerTls,
  httpTls,
  listedHostNames,
}: Config): string[] {
  const { raftAddress = '', apiAddress = '' } = nodes.find(node => node.nodeId === nodeId) ?? {}
  return distinct([
    ...(peerTls === null ? [certifiedHostOf(raftAddress)] : []),
    ...(httpTls === null ? [certifiedHostOf(apiAddress), ...listedHostNames] : []),
  ])
}

/** The host of `http.public_url`, if there is one. */
export function publicHosts({ publicUrl }: HostOptions): string[] {
  return publicUrl === null ? [] : distinct([new URL(publicUrl).hostname])
}

/** @param address host:port */
export function certifiedHostOf(address: string): string {
  return asCertified(parseHostPort(address)?.host ?? '')
}

function distinct(hosts: readonly string[]): string[] {
  return [...new Set(hosts.map(asCertified))].filter(
    host => host !== '' && !EVERY_ADDRESS.includes(host),
  )
}

function machineHosts(): string[] {
  const addresses = Object.values(networkInterfaces()).flatMap(list => list ?? [])
  return [hostname(), ...addresses.filter(({ scopeid }) => !scopeid).map(({ address }) => address)]
}

/** The one spelling that clients look for; '' if the text is no host. */
function asCertified(host: string): string {
  const bare = host.replace(/^\[|\]$/g, '')
  if (isIP(bare) !== 6) return domainToASCII(bare).replace(/\.$/, '')
  return new URL(`http://[${bare}]`).hostname.slice(1, -1)
}
