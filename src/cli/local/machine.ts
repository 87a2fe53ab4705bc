// The flags that `ipam cluster init` and `join` share, and what they mean on this machine: addresses and directories.
import { dirname, join, resolve } from 'node:path'
import type { Command } from 'commander'
import {
  ConfigError,
  DEFAULT_PORT,
  formatHostPort,
  type HostPort,
  loadGivenOptions,
  type NodeSpec,
  type OptionValues,
  parseHostPort,
  readPort,
} from '../../config/index.js'
import { pathExists } from '../../lib/index.js'
import { CommandError, exitCodes, type ProcessIo } from '../index.js'
import { chooseAddress, systemNetwork } from './machine-address.js'
import { findServiceUnit, type ServiceUnit } from './service-unit.js'

export type MachineOptions = {
  readonly address?: string
  readonly port?: string
  readonly raftPort?: string
  readonly dir?: string
  readonly dataDir?: string
}

export type Machine = {
  /** HOST:PORT, as the others reach this node. */
  readonly raftAddress: string
  readonly apiAddress: string
  /** Where the node will listen. */
  readonly listen: readonly HostPort[]
  readonly peerListen: readonly HostPort[]
  /** Holds cluster.yaml, the secret and the CA. All paths are absolute. */
  readonly directory: string
  readonly configFile: string
  readonly dataDirectory: string
  /** null if the user starts the node. */
  readonly service: ServiceUnit | null
  /** The variables with which the node will run. */
  readonly environment: ProcessIo['environment']
  /** The options that cluster.yaml and those variables set now. */
  readonly given: Partial<OptionValues>
  /** The node's id, if those options already make it a member of a cluster. */
  readonly configuredId: number | null
}

const DEFAULT_RAFT_PORT = 5001

export function withMachineOptions(command: Command): Command {
  return command
    .option(
      '--address <host>',
      'name or address at which the other nodes reach this machine (default: its only address)',
    )
    .option(
      '--port <port>',
      `port for clients (default: ${DEFAULT_PORT}, or the port in cluster.yaml)`,
    )
    .option('--raft-port <port>', `port for the other nodes (default: ${DEFAULT_RAFT_PORT})`)
    .option(
      '--dir <dir>',
      'write cluster.yaml, the secret and the CA to this directory, without starting a node (default: write to /etc/ipam and restart the service)',
    )
    .option(
      '--data-dir <dir>',
      'with --dir: directory of the Raft log and the database (default: DIR/data)',
    )
}

/** Changes nothing. @throws CommandError */
export async function machineOf(
  options: MachineOptions,
  ownEnvironment: ProcessIo['environment'],
): Promise<Machine> {
  const service = options.dir === undefined ? await findServiceUnit() : null
  if (service === null && !options.dir)
    throw new CommandError(
      'this machine has no systemd service ipam to configure. Say where the files go, such as: --dir ./ipam-node',
      exitCodes.usage,
    )
  const environment = service?.environment ?? ownEnvironment
  const configFile = options.dir
    ? resolve(options.dir, 'cluster.yaml')
    : (environment.IPAM_CONFIG ?? '/etc/ipam/cluster.yaml')
  const directory = dirname(configFile)
  try {
    const file = pathExists(configFile) ? configFile : null
    const given = loadGivenOptions({ file, environment, flags: {} })
    const configured = given.data_dir as string | undefined
    const dataDirectory = resolve(options.dataDir ?? configured ?? join(directory, 'data'))
    const isMember = given.join === true || ((given.nodes ?? []) as NodeSpec[]).length > 1
    const configuredId = isMember ? ((given.node as number | undefined) ?? 1) : null
    const places = { directory, configFile, dataDirectory }
    const addresses = await addressesOf(options, given)
    return { ...addresses, ...places, service, environment, given, configuredId }
  } catch (error) {
    if (error instanceof ConfigError) throw new CommandError(error.message, exitCodes.usage)
    throw error
  }
}

async function addressesOf(options: MachineOptions, given: Partial<OptionValues>) {
  const listen = (given.listen ?? []) as readonly HostPort[]
  const peerListen = (given.peer_listen ?? []) as readonly HostPort[]
  const own = ((given.nodes ?? []) as NodeSpec[]).find(({ nodeId }) => nodeId === (given.node ?? 1))
  const api = parseHostPort(own?.apiAddress ?? '')
  const raft = parseHostPort(own?.raftAddress ?? '')
  const port = portOf(options.port, '--port') ?? ((api ?? listen[0])?.port || DEFAULT_PORT)
  const raftPort =
    portOf(options.raftPort, '--raft-port') ?? ((raft ?? peerListen[0])?.port || DEFAULT_RAFT_PORT)
  if (port === raftPort)
    throw new ConfigError(`--port and --raft-port are both ${port}: give two different ports`)
  const { host, listenHost } = await chooseAddress(
    options.address ?? raft?.host,
    systemNetwork(),
    listen.some(isWildcard) && peerListen.some(isWildcard),
  )
  return {
    apiAddress: formatHostPort({ host, port }),
    raftAddress: formatHostPort({ host, port: raftPort }),
    listen: including(listen, { host: listenHost, port }),
    peerListen: including(peerListen, { host: listenHost, port: raftPort }),
  }
}

function portOf(typed: string | undefined, flag: string): number | undefined {
  const port = typed === undefined ? undefined : readPort(typed, flag)
  if (port === 0) throw new ConfigError(`${flag} must be a port that the others can know, not 0`)
  return port
}

/** The node goes on listening where it did. */
function including(addresses: readonly HostPort[], wanted: HostPort): readonly HostPort[] {
  const covers = (wide: HostPort, narrow: HostPort) =>
    wide.port === narrow.port &&
    (wide.host === narrow.host ||
      wide.host === '::' ||
      (wide.host === '0.0.0.0' && (narrow.host === '::' || !narrow.host.includes(':'))))
  if (addresses.some(address => covers(address, wanted))) return addresses
  return [wanted, ...addresses.filter(address => !covers(wanted, address))]
}

function isWildcard({ host }: HostPort): boolean {
  return host === '0.0.0.0' || host === '::'
}
