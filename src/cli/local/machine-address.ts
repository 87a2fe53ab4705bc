// Chooses and checks the address at which clients and the other members reach this machine.
import { lookup } from 'node:dns/promises'
import { isIP } from 'node:net'
import { networkInterfaces } from 'node:os'
import { isLoopbackHost, parseHostName } from '../../config/index.js'
import { CommandError, exitCodes } from '../index.js'

export type MachineAddress = {
  readonly host: string
  /** Where to listen so that `host` is answered. */
  readonly listenHost: string
}

export type Network = {
  /** The addresses of this machine that others could reach. */
  readonly routable: readonly string[]
  /** Empty if the name is unknown. */
  readonly resolve: (name: string) => Promise<readonly string[]>
}

export function systemNetwork(): Network {
  const routable = Object.values(networkInterfaces())
    .flatMap(addresses => addresses ?? [])
    .map(({ address }) => address)
    .filter(address => !isLoopbackHost(address) && !/^(fe80:|169\.254\.)/.test(address))
  const resolve = async (name: string) =>
    (await lookup(name, { all: true }).catch(() => [])).map(({ address }) => address)
  return { routable: [...new Set(routable)], resolve }
}

/**
 * @param typed the value of --address
 * @param listensAnywhere the configuration has its own `listen` and `peer_listen`, so the address may be that of a NAT
 * @throws CommandError
 */
export async function chooseAddress(
  typed: string | undefined,
  { routable, resolve }: Network,
  listensAnywhere: boolean,
): Promise<MachineAddress> {
  const host = typed === undefined ? onlyAddress(routable) : hostOf(typed)
  if (isLoopbackHost(host) || listensAnywhere) return { host, listenHost: host }
  const addresses = isIP(host) === 0 ? await resolve(host) : [host]
  const [first] = addresses
  if (first === undefined)
    throw usage(
      `the name ${host} is not known here. Add it to DNS, or give an address: ${choices(routable)}`,
    )
  if (routable.includes(first)) return { host, listenHost: host }
  // Debian's /etc/hosts gives the machine's own name 127.0.1.1, where no other machine would find the node.
  if (addresses.some(address => isLoopbackHost(address) || routable.includes(address)))
    return { host, listenHost: routable.some(address => isIP(address) === 6) ? '::' : '0.0.0.0' }
  throw usage(
    `${host}${first === host ? '' : ` (${first})`} is not an address of this machine. Give one that is: ${choices(routable)}. Behind a NAT, first set listen and peer_listen in cluster.yaml`,
  )
}

function onlyAddress(routable: readonly string[]): string {
  const [only] = routable
  if (only !== undefined && routable.length === 1) return only
  throw usage(
    only === undefined
      ? 'this machine has no address that others could reach. For a cluster on this machine alone: --address 127.0.0.1'
      : `this machine has several addresses. Say at which the other nodes reach it: ${choices(routable)}`,
  )
}

function hostOf(typed: string): string {
  const text = typed.trim().replace(/^\[(.*)\]$/, '$1')
  const host =
    isIP(text) === 6 && !text.includes('%')
      ? new URL(`http://[${text}]`).hostname.slice(1, -1)
      : parseHostName(text.replace(/\.$/, ''))
  if (host === null || (/^[\d.]+$/.test(host) && isIP(host) === 0))
    throw usage(
      `--address takes a host name or an IP address, such as node1.example.com, not ${JSON.stringify(typed)}. Ports go in --port and --raft-port`,
    )
  if (host === '0.0.0.0' || host === '::')
    throw usage(
      `no other node can connect to ${host}. Give --address this machine's name or address`,
    )
  return host
}

function choices(routable: readonly string[]): string {
  const addresses = routable.length === 0 ? ['127.0.0.1'] : routable
  return addresses.map(address => `--address ${address}`).join(' or ')
}

function usage(message: string): CommandError {
  return new CommandError(message, exitCodes.usage)
}
