// ipam serve: runs this machine's node until it is told to stop.
import { Command } from 'commander'
import {
  type Config,
  ConfigError,
  formatEffectiveConfig,
  formatHostPort,
  type loadConfig,
  type OptionKey,
  readPort,
} from '../../config/index.js'
import { checkAddressesByDefault } from '../../lib/index.js'
import type { IpamNode } from '../../node/index.js'
import { CommandError, exitCodes, type ProcessIo } from '../index.js'
import { checkCertificates } from './check-certificates.js'
import { confirmHoldDrop } from './confirm-hold-drop.js'
import { exposedSecretWarnings } from './exposed-secrets.js'
import { loadMemberConfig } from './member-config.js'
import { explainStartFailure } from './start-failure.js'
import { SystemdNotifier } from './tell-systemd.js'
import { tuneHeap } from './tune-heap.js'

type ServeOptions = {
  readonly config?: string
  readonly node?: string
  readonly dataDir?: string
  readonly listen?: string[]
  readonly port?: string
  readonly peerListen?: string[]
  readonly join?: boolean
  readonly check?: boolean
}

/** Under npm, Ctrl-C arrives twice: from the terminal and from npm. */
const DUPLICATE_SIGNAL_MS = 1_000
/** Longer than requests get to finish. */
const STOP_MS_MAX = 15_000

export function serveCommand(io: ProcessIo): Command {
  return new Command('serve')
    .option('--config <file>', 'cluster.yaml, the same on every node (IPAM_CONFIG)')
    .option('--node <id>', 'id of this node in the configuration (IPAM_NODE)')
    .option('--data-dir <dir>', 'directory of the Raft log and the database')
    .option('--listen <host:port...>', 'addresses to listen on for HTTP')
    .option('--port <port>', 'short for --listen 127.0.0.1:PORT (PORT)')
    .option('--peer-listen <host:port...>', 'addresses to listen on for other nodes')
    .option('--join', 'start without data, and wait to be added to a cluster')
    .option('--check', 'validate, print the effective configuration, and exit')
    .action((options: ServeOptions) => {
      const systemd = options.check ? null : SystemdNotifier.open(io)
      // systemd keeps showing the last status line after the process has ended.
      return serve(options, io, systemd).finally(() => systemd?.status('Stopped'))
    })
}

async function serve(
  options: ServeOptions,
  io: ProcessIo,
  systemd: SystemdNotifier | null,
): Promise<void> {
  const onReload = options.check ? null : reloadSignal()
  void systemd?.status(statusLine('reading the configuration'))
  const { environment } = io
  const file = options.config ?? environment.IPAM_CONFIG ?? null
  const { config, values, warnings } = await load(file, options, environment)
  if (options.check) {
    for (const warning of [...warnings, ...exposedSecretWarnings(values)]) io.stderr(warning)
    await checkCertificates(config, { isStrict: true, warn: io.stderr })
    io.stdout(formatEffectiveConfig(values))
    return
  }
  await confirmHoldDrop(config, file, io)
  const stop = stopSignal()
  // Imported lazily: other commands start four times faster without this module.
  const { daemonOutput, isolateLookups, keepSqliteFilesIn, openNode } = await import(
    '../../node/index.js'
  )
  const { stdout, stderr, print } = daemonOutput(config)
  for (const warning of [...warnings, ...exposedSecretWarnings(values)]) stderr(warning)
  await checkCertificates(config, { isStrict: false, warn: stderr })
  keepSqliteFilesIn(config.dataDirectory)
  // For webhooks, mail, LDAP, OpenID Connect and the keys of workloads.
  await checkAddressesByDefault()
  isolateLookups()
  const nodeEnvironment = {
    abort: stop.signal,
    environment,
    ...(file !== null && { configFile: file }),
    print,
    onUncaught,
    ...(onReload && { onReload }),
    ...(systemd && { onReadiness: (reason: string | null) => systemd.status(statusLine(reason)) }),
  }
  const refuse = (error: unknown): never => {
    exitSoon()
    throw new CommandError(
      explainStartFailure(error as Error, config, environment),
      exitCodes.refused,
    )
  }
  const watchLoad = tuneHeap()
  const node = await openNode(config, nodeEnvironment).catch(refuse)
  void node.failed.then(exitSoon)
  printBanner(config, node, stdout)
  watchLoad()
  void node.ready.then(() => systemd?.ready())
  const reason = await Promise.race([stop.received, node.failed, node.sidelined])
  if (typeof reason === 'string') {
    stderr(`${reason}: finishing requests in progress\n`)
    await node.close('stopping')
  } else await node.close('failed')
  const isSidelined = typeof reason !== 'string' && !(reason instanceof Error)
  if (isSidelined) {
    await openNode(config, { ...nodeEnvironment, ...reason }).catch(refuse)
    return
  }
  // The disk may also fail while the node stops.
  const failure = await Promise.race([node.failed, null])
  if (failure !== null)
    throw new CommandError(`this node has stopped: ${failure.message}`, exitCodes.refused)
}

function statusLine(notReadyReason: string | null): string {
  return notReadyReason === null ? 'Ready' : `Not ready: ${notReadyReason}`
}

/** A failure may keep a part from closing. The process must end all the same, or nothing would start it again. */
function exitSoon(): void {
  setTimeout(() => process.exit(exitCodes.refused), STOP_MS_MAX).unref()
}

/** Lets the node stop in order after an error that nothing caught. */
function onUncaught(stopNode: (error: Error) => void): void {
  process.on('uncaughtException', thrown => {
    exitSoon()
    stopNode(thrown instanceof Error ? thrown : new Error(String(thrown)))
  })
}

async function load(
  file: string | null,
  options: ServeOptions,
  environment: ProcessIo['environment'],
): Promise<ReturnType<typeof loadConfig>> {
  const flags: { [Key in OptionKey]?: unknown } = {}
  if (options.node !== undefined) flags.node = options.node
  if (options.dataDir !== undefined) flags.data_dir = options.dataDir
  if (options.peerListen !== undefined) flags.peer_listen = options.peerListen
  if (options.join !== undefined) flags.join = options.join
  try {
    if (options.port !== undefined) flags.listen = `127.0.0.1:${readPort(options.port, '--port')}`
    if (options.listen !== undefined) flags.listen = options.listen
    return await loadMemberConfig({ file, environment, flags })
  } catch (error) {
    if (error instanceof ConfigError) throw new CommandError(error.message, exitCodes.usage)
    throw error
  }
}

function printBanner(config: Config, node: IpamNode, stdout: (text: string) => void): void {
  const address = formatHostPort(node.httpAddress)
  // A certificate covers the node's configured name, which need not be the address it listens on.
  const name = config.nodes.find(({ nodeId }) => nodeId === config.nodeId)?.apiAddress ?? address
  const url =
    (config.httpTls ?? config.authority) === null ? `http://${address}` : `https://${name}`
  const ownCa = config.httpTls === null ? config.authority?.cert : undefined
  const trust = (flag: string) => (ownCa === undefined ? '' : ` ${flag} ${ownCa}`)
  const firstCommand =
    config.coreAuthMode === 'open'
      ? `curl -s${trust('--cacert')} -X POST ${url}/api/v1/networks -H 'Content-Type: application/json' -d '{"cidr": "10.0.0.0/24"}'`
      : `ipam login --server ${url}${trust('--ca')} --user admin`
  stdout(
    [
      `ipam: node ${config.nodeId} at ${url}, data in ${config.dataDirectory}`,
      `try:  ${firstCommand}`,
      `docs: ${url}/docs`,
      `console: ${url}/ui/`,
      '',
    ].join('\n'),
  )
}

/**
 * SIGHUP only reloads, so a closing terminal, which also sends it, does not stop the node. A part of the node that
 * subscribes after a signal is called at once, because its files may have changed since they were read.
 */
function reloadSignal(): (reload: () => void) => () => void {
  let wasReceived = false
  process.on('SIGHUP', () => {
    wasReceived = true
  })
  return reload => {
    process.on('SIGHUP', reload)
    if (wasReceived) reload()
    return () => void process.off('SIGHUP', reload)
  }
}

/** The first signal starts a graceful shutdown and resolves `received` with its name. Repeating it kills the process. */
function stopSignal(): { signal: AbortSignal; received: Promise<string> } {
  const controller = new AbortController()
  const received = new Promise<string>(resolve => {
    for (const name of ['SIGINT', 'SIGTERM'] as const) {
      // Not `once`: in the moment without a listener, the duplicate would kill the process.
      process.on(name, function stop() {
        setTimeout(() => process.off(name, stop), DUPLICATE_SIGNAL_MS).unref()
        controller.abort()
        resolve(name)
      })
    }
  })
  return { signal: controller.signal, received }
}
