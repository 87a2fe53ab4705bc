// The commands that make a node which has yielded a member of the cluster that serves.
import { dirname, resolve } from 'node:path'
import { type Config, formatHostPort } from '../../config/index.js'
import { isWildcardAddress, shellWord } from '../../lib/index.js'
import type { JoinTarget } from '../../split-brain/index.js'
import type { NodeResources } from '../node-resources.js'

type Resources = Pick<NodeResources, 'config' | 'nodeEnvironment' | 'joining' | 'nodeLog'>

export function joinLines(target: JoinTarget, resources: Resources): string {
  const { config, nodeLog } = resources
  const { directory } = nodeLog.directory
  const isService = isRunBySystemd(resources)
  const lines = [
    ...(isService ? ['systemctl stop ipam'] : []),
    `ipam set-aside --data-dir ${shellWord(directory)}`,
    ...(config.authority === null ? byHand(target, resources) : byInvitation(target, resources)),
  ]
  const first = isService ? 'run as root' : 'stop this node, and run'
  return `To make this machine a member of the cluster that serves, ${first}:\n${lines.map(line => `  ${line}\n`).join('')}`
}

function byInvitation({ apiAddress, replaces }: JoinTarget, resources: Resources): string[] {
  const { config, nodeEnvironment } = resources
  const folder = dirname(resolve(nodeEnvironment.configFile ?? 'cluster.yaml'))
  const place = isRunBySystemd(resources) ? '' : ` --dir ${shellWord(folder)}`
  return [
    `ipam login ${serverFlags(config, apiAddress)} --user admin`,
    `ipam cluster invite${replaces === undefined ? '' : ` --replace ${replaces}`}    # prints a TOKEN`,
    `ipam cluster join TOKEN${place}`,
  ]
}

function byHand({ apiAddress, freeId, replaces }: JoinTarget, resources: Resources): string[] {
  const { config, joining } = resources
  const server = serverFlags(config, apiAddress)
  const change = replaces === undefined ? 'add' : `replace ${replaces}`
  // A node that listens on every address does not know by which the others reach it.
  const isWildcard = isWildcardAddress(joining.raftAddress)
  const raftAddress = isWildcard ? joining.raftAddress.replace(/.*:/, 'HOST:') : joining.raftAddress
  return [
    ...(isRunBySystemd(resources) ? startService(freeId, config) : [serveLine(freeId, resources)]),
    ...(config.coreAuthMode === 'open' ? [] : [`ipam login ${server} --user admin`]),
    `ipam cluster ${change} ${freeId} ${shellWord(raftAddress)} ${server}`,
  ]
}

function startService(nodeId: number, config: Config): string[] {
  const addresses = [
    `IPAM_LISTEN=${config.listen.map(formatHostPort).join()}`,
    `IPAM_PEER_LISTEN=${config.peerListen.map(formatHostPort).join()}`,
  ]
  const hasOwnLine = config.nodes.some(node => node.nodeId === nodeId)
  const variables = [`IPAM_NODE=${nodeId}`, 'IPAM_JOIN=true', ...(hasOwnLine ? [] : addresses)]
  return [
    // The empty word ends a last line that the file may have left open.
    `printf '%s\\n' '' ${variables.map(shellWord).join(' ')} >> /etc/ipam/node.env`,
    'systemctl start --no-block ipam',
  ]
}

function serveLine(nodeId: number, { config, nodeEnvironment, nodeLog }: Resources): string {
  const { configFile } = nodeEnvironment
  const words = [
    ...(configFile === undefined ? [] : ['--config', resolve(configFile)]),
    ...['--node', String(nodeId), '--join', '--data-dir', nodeLog.directory.directory],
    ...['--listen', ...config.listen.map(formatHostPort)],
    ...['--peer-listen', ...config.peerListen.map(formatHostPort)],
  ]
  return `ipam serve ${words.map(shellWord).join(' ')} &`
}

function serverFlags({ httpTls, authority }: Config, apiAddress: string): string {
  const scheme = (httpTls ?? authority) === null ? 'http' : 'https'
  const ca = httpTls === null && authority !== null ? ` --ca ${shellWord(authority.cert)}` : ''
  return `--server ${shellWord(`${scheme}://${apiAddress}`)}${ca}`
}

function isRunBySystemd({ nodeEnvironment }: Resources): boolean {
  return nodeEnvironment.environment.NOTIFY_SOCKET !== undefined
}
