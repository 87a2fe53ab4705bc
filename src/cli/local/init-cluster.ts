// Makes this machine the first member of a cluster with sign-in and TLS. A single node keeps its data.
import { mkdir } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import {
  type Config,
  ConfigError,
  chosenCoreAuth,
  isLoopbackHost,
  ownCertificateFault,
  parseHostPort,
  readAuthority,
  readSecret,
} from '../../config/index.js'
import {
  escapeControls,
  type KeyedCertificate,
  makeAuthority,
  pathExists,
  shellWord,
} from '../../lib/index.js'
import {
  type DirectoryContents,
  firstAdminPasswordReader,
  foundCluster,
  RESET_FILE,
  readOrCreateOwnSecret,
} from '../../node/index.js'
import { askToGoOn, CommandError, exitCodes, type ProcessIo } from '../index.js'
import type { InitOptions } from './init.js'
import { type Machine, machineOf } from './machine.js'
import { contentsOf, moveDataAside, startLine, startNode, whileStopped } from './machine-node.js'
import { requireFreePorts, requirePermittedPorts } from './machine-ports.js'
import {
  checkConfiguration,
  type MemberFiles,
  type MemberSettings,
  pathsOf,
  writeMemberFiles,
} from './member-files.js'

type SingleNode = Extract<DirectoryContents, { kind: 'single' }>

/** Where `ipam serve` keeps its data if nobody says otherwise. */
const DEFAULT_DATA = 'ipam-data'

export async function initCluster(options: InitOptions, io: ProcessIo): Promise<void> {
  const machine = await machineOf(options, io.environment)
  const contents = await contentsOf(machine)
  refuseSecondCluster(machine, contents)
  const settings = settingsOf(machine, contents)
  await requireFitAuthority(machine, await checkConfiguration(machine, settings))
  requirePermittedPorts(machine)
  const caFile =
    contents.kind === 'single'
      ? await grow({ machine, settings, contents, isAgreed: options.yes === true }, io)
      : await found(machine, settings, io)
  await startNode(machine, io)
  io.stdout(nextSteps(machine, caFile))
  if (contents.kind !== 'single' && options.dataDir === undefined) noteOtherData(machine, io)
}

/** @returns the path of the CA's certificate */
async function found(machine: Machine, settings: MemberSettings, io: ProcessIo): Promise<string> {
  const adminPasswordFile = (machine.given['auth.admin_password_file'] as string) ?? null
  const environment = { ...machine.environment, ...io.environment }
  const { password, generated } = firstAdminPasswordReader({ adminPasswordFile }, environment)()
  return whileStopped(machine, async () => {
    await requireFreePorts(machine)
    const { kind } = await contentsOf(machine)
    if (kind !== 'empty' && kind !== 'untouched')
      throw refusal('somebody has just used this node. To keep that work, run this again')
    // Founded anew, as nobody may know the password that the unused node printed.
    const aside = kind === 'untouched' ? await moveDataAside(machine) : null
    // Before the data directory inside it, which would pass its private mode on.
    await mkdir(machine.directory, { recursive: true })
    await foundCluster({ ...settings, directory: machine.dataDirectory, adminPassword: password })
    const caFile = await writeMemberFiles(machine, await filesOf(machine, settings, null))
    io.stdout(
      text([
        ...(aside === null
          ? []
          : [
              `Nobody had used the node that was here. It is now in ${aside}, and the password that it printed no longer works.`,
            ]),
        `Founded a cluster, with this machine as node ${settings.nodeId} at https://${machine.apiAddress}`,
        generated
          ? `Sign in as admin with the password ${password}\n  It is shown only once and is not stored.`
          : 'Sign in as admin with the password that you supplied.',
      ]),
    )
    return caFile
  })
}

type Growth = {
  readonly machine: Machine
  readonly settings: MemberSettings
  readonly contents: SingleNode
  readonly isAgreed: boolean
}

/** @returns the path of the CA's certificate */
async function grow(growth: Growth, io: ProcessIo): Promise<string> {
  const { machine, settings, contents, isAgreed } = growth
  io.stdout(text(changesForClients(machine, contents)))
  if (!isAgreed) await askToGoOn(io)
  return whileStopped(machine, async () => {
    await requireFreePorts(machine)
    // After a restore, the secret of the lost cluster may have been put back.
    const files = await filesOf(machine, settings, pathsOf(machine).secret)
    const caFile = await writeMemberFiles(machine, files)
    const resetFile = shellWord(join(machine.dataDirectory, RESET_FILE))
    io.stdout(
      text([
        `This machine is now node ${settings.nodeId} of a cluster, at https://${machine.apiAddress}`,
        'Passwords are as before; that of admin was printed at the first start. If it is lost, set a new one:',
        `  echo 'NEW PASSWORD' > ${resetFile}`,
      ]),
    )
    return caFile
  })
}

function changesForClients(
  machine: Machine,
  { ownerlessWebhookUrls, ownerlessKeyNames }: SingleNode,
): string[] {
  const hasOwnCertificate = machine.given['http.tls.cert'] !== undefined
  const trust = hasOwnCertificate
    ? 'The certificate of http.tls stays.'
    : `They must trust ${pathsOf(machine).cert}; http:// is no longer answered.`
  const signIn = '- Every request needs a token or a sign-in. Make tokens with: ipam token create'
  const webhookFate =
    wasOpen(machine) || machine.given['webhooks.ownerless'] === true
      ? 'goes on'
      : `gets nothing unless you set webhooks.ownerless in ${machine.configFile}`
  return [
    `The node in ${machine.dataDirectory} keeps all its data, users and tokens. For its clients:`,
    `- Its address becomes https://${machine.apiAddress}. ${trust}`,
    ...(wasOpen(machine) ? [signIn] : []),
    ...ownerlessWebhookUrls.map(
      url => `- This webhook was made without sign-in, and ${webhookFate}: ${escapeControls(url)}`,
    ),
    ...ownerlessKeyNames.map(
      name =>
        `- The DNS key ${name} was made without sign-in, and stops. Sign in, delete it, and add it again; --secret-file keeps its secret.`,
    ),
  ]
}

function wasOpen({ given }: Machine): boolean {
  return chosenCoreAuth(given) !== 'required'
}

function settingsOf(machine: Machine, contents: DirectoryContents): MemberSettings {
  if (contents.kind !== 'single') {
    const { node = 1, cluster_id = 1 } = machine.given
    return { nodeId: node as number, clusterId: cluster_id as number, options: {} }
  }
  const { nodeId, clusterId, ownerlessWebhookUrls } = contents
  const keepsWebhooks = wasOpen(machine) && ownerlessWebhookUrls.length > 0
  return { nodeId, clusterId, options: keepsWebhooks ? { 'webhooks.ownerless': true } : {} }
}

/** The node's secret becomes the cluster's. @param foundSecretFile used if it exists and none is configured */
async function filesOf(
  { given, dataDirectory }: Machine,
  settings: MemberSettings,
  foundSecretFile: string | null,
): Promise<MemberFiles> {
  const secretFile = (given.secret_file as string | undefined) ?? foundSecretFile
  const secret =
    secretFile !== null && pathExists(secretFile)
      ? readSecret(secretFile, true)
      : await readOrCreateOwnSecret(dataDirectory)
  const authority = keptAuthority(given) ?? (await makeAuthority())
  return { ...settings, secret: secret as string, authority }
}

/** The CA that is configured already, such as a company's. @throws CommandError */
function keptAuthority(given: Machine['given']): KeyedCertificate | null {
  const { 'tls.ca_cert': cert, 'tls.ca_key': key } = given
  if (typeof cert !== 'string' || typeof key !== 'string' || !pathExists(key)) return null
  try {
    return readAuthority({ cert, key })
  } catch (error) {
    if (error instanceof ConfigError) throw new CommandError(error.message, exitCodes.usage)
    throw error
  }
}

async function requireFitAuthority(machine: Machine, config: Config): Promise<void> {
  const authority = keptAuthority(machine.given)
  const fault = authority && (await ownCertificateFault(config, authority))
  if (fault === null) return
  throw new CommandError(
    `certificates made with ${pathsOf(machine).cert} would be refused: ${fault.reason}`,
    exitCodes.usage,
  )
}

/** Two clusters would hand out the same addresses. */
function refuseSecondCluster(machine: Machine, contents: DirectoryContents): void {
  const { configuredId, configFile, dataDirectory, given } = machine
  const hasAuthority = given['tls.ca_key'] !== undefined
  const hasCluster = contents.kind === 'untouched' ? contents.isFounded : contents.kind !== 'empty'
  if (contents.kind === 'member' || (hasCluster && configuredId !== null && hasAuthority)) {
    const nodeId = contents.kind === 'empty' ? configuredId : contents.nodeId
    throw refusal(
      `this machine is node ${nodeId} of a cluster already, and nothing was changed. If the node is not running: ${startLine(machine)}\nTo add a machine: ipam cluster ${hasAuthority ? 'invite' : 'add ID ADDRESS'}`,
    )
  }
  if (configuredId === null || contents.kind === 'single') return
  throw refusal(
    [
      `${configFile} makes this machine node ${configuredId} of a cluster, whose data is not in ${dataDirectory}. A second cluster would hand out the same addresses, so nothing was changed.`,
      `If other members are left, run there: ipam cluster invite --replace ${configuredId}`,
      'If none is left: ipam restore BACKUP',
      `To begin with no data at all, first remove the options node, nodes and join from ${configFile}`,
    ].join('\n'),
  )
}

function nextSteps({ service, apiAddress, given }: Machine, caFile: string): string {
  const ca = given['http.tls.cert'] === undefined ? ` --ca ${shellWord(caFile)}` : ''
  const isFoundByItself = service !== null && ca !== ''
  const isLocalOnly = isLoopbackHost(parseHostPort(apiAddress)?.host ?? '')
  return text([
    service === null ? 'Then:' : 'The node is running. Next:',
    `  ipam login${isFoundByItself ? '' : ` --server https://${apiAddress}${ca}`} --user admin`,
    '  ipam cluster invite --count 2',
    ...(isLocalOnly ? [`Only nodes on this machine can reach ${apiAddress}.`] : []),
  ])
}

/** Whoever has run a plain `ipam serve` here may have meant that node. */
function noteOtherData({ dataDirectory, directory, service }: Machine, io: ProcessIo): void {
  if (service !== null || resolve(DEFAULT_DATA) === dataDirectory || !pathExists(DEFAULT_DATA))
    return
  io.stderr(
    `note: this cluster is empty, and does not use ./${DEFAULT_DATA}. To grow that node instead, run this with --data-dir ${DEFAULT_DATA} and another --dir than ${directory}\n`,
  )
}

function text(lines: readonly string[]): string {
  return `${lines.join('\n')}\n`
}

function refusal(message: string): CommandError {
  return new CommandError(message, exitCodes.refused)
}
