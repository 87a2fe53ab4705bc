// Writes what an administrator would write for a member: cluster.yaml, the secret and the CA.
import { randomUUID } from 'node:crypto'
import { lstatSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { chmod, link, mkdir, mkdtemp, open, rename, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import {
  type Config,
  ConfigError,
  editConfigText,
  environmentName,
  formatHostPort,
  type HostPort,
  loadConfig,
  loadGivenOptions,
  type OptionKey,
} from '../../config/index.js'
import { makeAuthority, pathExists, replaceFile } from '../../lib/index.js'
import { CommandError, exitCodes } from '../index.js'
import { HOLD_LINE } from './join-hold.js'
import type { Machine } from './machine.js'

export type MemberSettings = {
  readonly nodeId: number
  readonly clusterId: number
  /** Further options, with values as in cluster.yaml; null stands for the default. */
  readonly options: { readonly [Key in OptionKey]?: unknown }
  /** The service's environment file, if the upgrade hold must be added to it. */
  readonly holdFile?: string | undefined
}

export type MemberFiles = MemberSettings & {
  readonly secret: string
  /** null: the cluster has none. If absent, the machine keeps what it has. */
  readonly secondSecret?: string | null
  readonly authority: { readonly cert: string; readonly key: string }
}

type Paths = { readonly secret: string; readonly cert: string; readonly key: string }
type FileAccess = { readonly mode: number; readonly uid?: number; readonly gid?: number }

/** With this id, `chown` leaves a new file to the user who wrote it. */
const UNCHANGED_ID = -1
const PRIVATE = 0o600
const PUBLIC = 0o644

/**
 * Tries the configuration that the node would run with, on a throwaway secret and CA. Changes nothing.
 * @returns that configuration, whose secret and CA are gone
 * @throws CommandError if it is invalid, or a variable would override it
 */
export async function checkConfiguration(
  machine: Machine,
  { nodeId = 1, clusterId = 1, options = {} }: Partial<MemberSettings>,
): Promise<Config> {
  const settings = { nodeId, clusterId, options }
  const folder = await mkdtemp(join(tmpdir(), 'ipam-'))
  const file = join(folder, 'cluster.yaml')
  try {
    refusePeerCertificates(machine)
    await writeFile(file, configText(machine, settings, pathsOf(machine)))
    refuseOverrides(machine, file, optionsOf(machine, settings, pathsOf(machine)))
    const { cert, key } = await makeAuthority()
    const flags = {
      secret_file: join(folder, 'secret'),
      'tls.ca_cert': join(folder, 'ca.pem'),
      'tls.ca_key': join(folder, 'ca.key'),
    }
    await writeFile(flags.secret_file, randomUUID())
    await writeFile(flags['tls.ca_cert'], cert)
    await writeFile(flags['tls.ca_key'], key)
    return loadConfig({ file, environment: machine.environment, flags }).config
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    throw new CommandError(error.message.replaceAll(file, machine.configFile), exitCodes.usage)
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}

/** cluster.yaml comes last: until it is written, the machine is what it was. @returns the path of the CA's certificate */
export async function writeMemberFiles(machine: Machine, files: MemberFiles): Promise<string> {
  const { directory, configFile, service } = machine
  const paths = pathsOf(machine)
  const text = configText(machine, files, paths)
  if ((await mkdir(directory, { recursive: true })) !== undefined && service !== null)
    await chmod(directory, 0o755)
  const hidden = { mode: PRIVATE, ...service?.owner }
  const alsoPath = resolve(
    (machine.given.secret_also_file as string | undefined) ?? `${paths.secret}.also`,
  )
  // One from the machine's earlier life would go on being accepted.
  if (files.secondSecret === null && pathExists(alsoPath))
    await rename(alsoPath, `${alsoPath}.before-${Date.now()}`)
  for (const [path, content, access] of [
    [paths.secret, `${files.secret}\n`, hidden],
    ...(files.secondSecret ? [[alsoPath, `${files.secondSecret}\n`, hidden] as const] : []),
    [paths.key, files.authority.key, hidden],
    [paths.cert, files.authority.cert, { mode: PUBLIC }],
  ] as const) {
    const isSame = pathExists(path) && readFileSync(path, 'utf8').trim() === content.trim()
    // A file that the node uses already may be read-only, or a link.
    if (isSame && Object.values(machine.given).includes(path)) continue
    // An old secret may be the only way to read a backup's sealed values.
    if (pathExists(path) && !isSame) await link(path, `${path}.before-${Date.now()}`)
    await replace(path, content, access)
  }
  if (files.holdFile !== undefined) await appendLine(files.holdFile, HOLD_LINE)
  await writeKeepingAccess(configFile, text)
  return paths.cert
}

function appendLine(path: string, line: string): Promise<void> {
  const text = pathExists(path) ? readFileSync(path, 'utf8') : ''
  const separator = text === '' || text.endsWith('\n') ? '' : '\n'
  return writeKeepingAccess(path, `${text}${separator}${line}\n`)
}

/** An existing file keeps its owner and mode, and a symbolic link keeps its target. */
function writeKeepingAccess(path: string, text: string): Promise<void> {
  if (!pathExists(path)) return replace(path, text, { mode: PUBLIC })
  return replace(realpathSync(path), text, statSync(path))
}

/** Where the secret and the CA go. */
export function pathsOf({ directory, given }: Machine): Paths {
  const configured = (key: OptionKey, name: string) =>
    resolve((given[key] as string | undefined) ?? join(directory, name))
  // Beside certificates that are configured, a ca.pem is theirs, and clients depend on it.
  const isTaken =
    ['ca.pem', 'ca.key'].some(name => pathExists(join(directory, name))) &&
    (given['http.tls.cert'] !== undefined ||
      Object.values(given).includes(join(directory, 'ca.pem')))
  const name = isTaken ? 'cluster-ca' : 'ca'
  return {
    secret: configured('secret_file', 'cluster.secret'),
    cert: configured('tls.ca_cert', `${name}.pem`),
    key: configured('tls.ca_key', `${name}.key`),
  }
}

function optionsOf(
  machine: Machine,
  { nodeId, clusterId, options }: MemberSettings,
  paths: Paths,
): MemberSettings['options'] {
  const { raftAddress, apiAddress, given } = machine
  // Without the option, a node listens on the address in its line of `nodes`, and follows when that is edited.
  const listening = (key: OptionKey, addresses: readonly HostPort[], own: string) => {
    const texts = addresses.map(formatHostPort)
    const isNeeded = given[key] !== undefined || texts.join() !== own
    return isNeeded ? { [key]: texts } : {}
  }
  return {
    ...options,
    cluster_id: clusterId,
    node: nodeId,
    nodes: [{ node_id: nodeId, raft_addr: raftAddress, api_addr: apiAddress }],
    // So a node that has lost its data waits, and does not found a second cluster.
    join: true,
    ...listening('listen', machine.listen, apiAddress),
    ...listening('peer_listen', machine.peerListen, raftAddress),
    data_dir: machine.dataDirectory,
    secret_file: paths.secret,
    'tls.ca_cert': paths.cert,
    'tls.ca_key': paths.key,
    'auth.core': 'auth.core' in options ? options['auth.core'] : 'required',
  }
}

function configText(machine: Machine, settings: MemberSettings, paths: Paths): string {
  const file = pathExists(machine.configFile) ? machine.configFile : null
  // The package's comments about a single node would no longer be true. They are not reworded in the package, as apt
  // would then offer to replace every cluster.yaml that has been changed.
  return editConfigText(file, optionsOf(machine, settings, paths))
    .replace(/^# A single node on 127\.0\.0\.1:8080,/, '# A member of a cluster,')
    .replace(/\n# To serve other machines:\n# listen: .*\n# http: .*\n/, '')
}

function refusePeerCertificates({ given, configFile }: Machine): void {
  if (given['tls.peer_cert'] === undefined) return
  throw new ConfigError(
    `this node has a certificate of its own for the other nodes, which members with the cluster's CA would refuse. Remove tls.peer_cert, tls.peer_key and tls.peer_ca from ${configFile}`,
  )
}

/** Variables win over cluster.yaml. */
function refuseOverrides(machine: Machine, file: string, wanted: MemberSettings['options']): void {
  const { environment, service } = machine
  const written = loadGivenOptions({ file, environment: {}, flags: {} })
  const inForce = loadGivenOptions({ file, environment, flags: {} })
  for (const key of Object.keys(wanted) as OptionKey[]) {
    if (isDeepStrictEqual(written[key], inForce[key])) continue
    const name = environmentName(key)
    if (resolve(environment[name] ?? '') === wanted[key]) continue
    const origin = service?.origins[name] ?? 'the environment'
    throw new ConfigError(
      `${name}=${environment[name]} in ${origin} would override ${key}: ${JSON.stringify(wanted[key])}, which this node needs. Remove it there, and run this again`,
    )
  }
}

/** Replaces the file durably. A symbolic link is replaced itself, because its target may be the old secret. */
async function replace(
  path: string,
  content: string,
  { mode, uid = UNCHANGED_ID, gid = UNCHANGED_ID }: FileAccess,
): Promise<void> {
  if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) await rm(path)
  replaceFile(path, content, { mode, chown: { uid, gid } })
  const folder = await open(dirname(path))
  await folder.sync().finally(() => folder.close())
}
