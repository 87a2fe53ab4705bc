// ipam docker-plugin: serves Docker's IPAM driver on a container host, until the process is ended.
import { hostname } from 'node:os'
import { Command, Option } from 'commander'
import { readMachine, startDockerPlugin } from '../../drivers/index.js'
import { contextOf, type ProcessIo, withClientOptions } from '../context.js'
import { UsageError } from '../errors.js'
import { tellSystemd } from '../local/index.js'

type Flags = { readonly socket: string; readonly engineSocket: string; readonly hostName?: string }

export function dockerPluginCommand(io: ProcessIo): Command {
  const hostNameHelp =
    "host name to use in holder names; must be unique among hosts (default: this machine's name)"
  const command = withClientOptions(new Command('docker-plugin'))
    .option(
      '--socket <file>',
      'socket on which the driver listens for Docker',
      '/run/docker/plugins/ipam.sock',
    )
    .option('--engine-socket <file>', "socket of this host's Docker Engine", '/run/docker.sock')
    .addOption(new Option('--host-name <name>', hostNameHelp).env('IPAM_HOST_NAME'))
  return command.action(async ({ socket, engineSocket, hostName: chosenName }: Flags) => {
    const hostName = chosenName ?? hostname()
    const machine = chosenName === undefined ? readMachine() : undefined
    const { environment, stderr } = io
    const {
      token,
      profile,
      tokenFile = environment.IPAM_API_TOKEN_FILE,
    } = command.optsWithGlobals()
    if (token || profile || (environment.IPAM_API_TOKEN && !tokenFile))
      throw new UsageError('the driver takes its token only from --token-file')
    if (!/^[\w.-]+$/.test(hostName) || /^localhost\b/.test(hostName))
      throw new UsageError(`"${hostName}" cannot tell this host from others: give a --host-name`)
    const { candidates: servers, ca: caFile } = contextOf(command, io, null)
    const cluster = { servers, tokenFile: tokenFile || null, caFile, caOptionName: '--ca' }
    const report = (line: string) => stderr(`${line}\n`)
    await startDockerPlugin({ ...cluster, socket, engineSocket, hostName, machine }, report)
    report(`serving ${socket} for the holders docker/${hostName}/`)
    tellSystemd(environment, stderr)
  })
}
