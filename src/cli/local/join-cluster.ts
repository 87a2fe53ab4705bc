// The steps of `ipam cluster join`. Whatever can be refused is tried before the invitation is used, and from then on
// the same command can be run again.
import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import type { Api } from '../../client/index.js'
import { loadConfig } from '../../config/index.js'
import {
  decodeJoinToken,
  fingerprintOf,
  isFailure,
  type JoinToken,
  pathExists,
  shellWord,
} from '../../lib/index.js'
import { COMMAND_VERSION, type DirectoryContents } from '../../node/index.js'
import { CommandError, exitCodes, localTime, type ProcessIo } from '../index.js'
import { checkCertificates } from './check-certificates.js'
import type { JoinOptions } from './join.js'
import { askAdmission, awaitJoined, type Newcomer, preview, rehearse } from './join-exchange.js'
import { inheritedHold } from './join-hold.js'
import { type JoinNonce, joinNonce } from './join-nonce.js'
import { settingsOf, signInNotes } from './join-settings.js'
import { type Machine, machineOf } from './machine.js'
import { contentsOf, moveDataAside, startNode, whileStopped } from './machine-node.js'
import { requireFreePorts, requirePermittedPorts } from './machine-ports.js'
import { checkConfiguration, writeMemberFiles } from './member-files.js'

const INTERRUPTS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** @param typed the token as given on the command line @throws CommandError */
export async function joinCluster(
  typed: string,
  options: JoinOptions,
  io: ProcessIo,
): Promise<void> {
  const token = await readToken(typed, io)
  const machine = await machineOf(options, io.environment)
  const nonce = joinNonce(machine, token)
  const interruption = new AbortController()
  const newcomer: Newcomer = {
    token,
    nonce: nonce.value,
    raftAddress: machine.raftAddress,
    apiAddress: machine.apiAddress,
    commandVersion: COMMAND_VERSION,
    timeoutMs: options.timeout * 1000,
    signal: interruption.signal,
    onProgress: message => io.stderr(`${message} …\n`),
  }
  const work = workIn(await contentsOf(machine), isOfCluster(machine, token))
  if (work !== null) {
    if (!nonce.isStored || !(await hasJoinedAs(work.nodeId, newcomer)))
      throw occupied(machine, work, token)
    io.stdout(`This machine has joined already, as node ${work.nodeId}.\n`)
    return bringUp(machine, newcomer, [], io)
  }
  requirePermittedPorts(machine)
  // The service is stopped for the rehearsal too, as a member that has lost its data waits on the Raft port.
  const joined = await whileStopped(machine, () =>
    abortingOnInterrupt(interruption, () => becomeMember(machine, newcomer, nonce)),
  )
  io.stdout(describe(joined, machine))
  for (const note of signInNotes(joined, machine)) io.stdout(`${note}\n`)
  if (joined.upgrade_hold) io.stdout(`${inheritedHold(machine).note}\n`)
  // The member has checked the address. The rest needs the CA, which this machine has only now.
  const { config } = loadConfig({
    file: machine.configFile,
    environment: machine.environment,
    flags: {},
  })
  await checkCertificates(config, { isStrict: false, warn: io.stderr })
  await bringUp(machine, newcomer, joined.members, io)
  if (machine.service === null && !joined.has_connected)
    io.stdout(`Its place is cancelled unless it has started by ${localTime(joined.expires_at)}.\n`)
}

async function bringUp(
  machine: Machine,
  newcomer: Newcomer,
  members: Api.Joined['members'],
  io: ProcessIo,
): Promise<void> {
  await startNode(machine, io)
  if (machine.service === null) return
  const { has_vote: hasVote, voting } = await awaitJoined(newcomer, members)
  const withoutVote =
    voting === false ? 'and has caught up as a non-voting node' : 'and has caught up'
  io.stdout(`The node is running, ${hasVote ? 'has caught up, and votes' : withoutVote}.\n`)
}

async function readToken(typed: string, { stderr }: ProcessIo): Promise<JoinToken> {
  let text = typed
  if (typed === '' || typed === '-') {
    text = ''
    if (process.stdin.isTTY) stderr('Paste the line from ipam cluster invite: ')
    const lines = createInterface({ input: process.stdin })
    for await (const line of lines) {
      text += line
      if (process.stdin.isTTY) break
    }
    lines.close()
  }
  const token = decodeJoinToken(text)
  if (isFailure(token)) throw new CommandError(token.problem, exitCodes.usage)
  return token
}

type Work = Exclude<DirectoryContents, { kind: 'empty' }>

/** An unused node counts if it is the one that has invited. */
function workIn(contents: DirectoryContents, isOwnCluster: boolean): Work | null {
  if (contents.kind === 'empty') return null
  return contents.kind !== 'untouched' || (contents.isFounded && isOwnCluster) ? contents : null
}

function hasJoinedAs(nodeId: number, newcomer: Newcomer): Promise<boolean> {
  return preview({ ...newcomer, timeoutMs: 0 }).then(
    answer => answer.node_id === nodeId,
    error => (error instanceof CommandError ? false : Promise.reject(error)),
  )
}

/** Whether its configuration names the CA of the token. */
function isOfCluster({ given }: Machine, { caFingerprint }: JoinToken): boolean {
  const caFile = given['tls.ca_cert']
  if (typeof caFile !== 'string' || !pathExists(caFile)) return false
  return fingerprintOf(readFileSync(caFile, 'utf8')).equals(caFingerprint)
}

function occupied(machine: Machine, { kind, nodeId }: Work, token: JoinToken): CommandError {
  const { dataDirectory, service } = machine
  const stop = service === null ? 'stop its node' : 'run `systemctl stop ipam`'
  const empty = `${stop}, set its data aside with \`ipam set-aside --data-dir ${shellWord(dataDirectory)}\`, and run this again`
  const refusal = (message: string) => new CommandError(message, exitCodes.refused)
  if (isOfCluster(machine, token))
    return refusal(
      `this machine is node ${nodeId} of the cluster that made the invitation: run the line on the new machine. If node ${nodeId} was removed or is to be replaced here, ${empty}`,
    )
  if (kind === 'single')
    return refusal(
      `${dataDirectory} holds the data of a single node, which joining would lose. To keep it, run \`ipam cluster init\` here and invite the other machines. To join without it, ${empty}`,
    )
  return refusal(
    `${dataDirectory} holds the data of node ${nodeId} of a cluster, which joining would lose. If that node is no longer needed, remove it from its cluster, ${empty}`,
  )
}

/** `whileStopped` holds Ctrl-C off, but waiting for a cluster may take long. */
async function abortingOnInterrupt<T>(
  controller: AbortController,
  work: () => Promise<T>,
): Promise<T> {
  const message = 'interrupted before this machine had joined: run the same command again to go on'
  const abort = () => controller.abort(new CommandError(message, exitCodes.interrupted))
  for (const signal of INTERRUPTS) process.on(signal, abort)
  try {
    return await work()
  } finally {
    for (const signal of INTERRUPTS) process.off(signal, abort)
  }
}

async function becomeMember(
  machine: Machine,
  newcomer: Newcomer,
  nonce: JoinNonce,
): Promise<Api.Joined> {
  // Somebody may have used the node until it stopped.
  const contents = await contentsOf(machine)
  const work = workIn(contents, isOfCluster(machine, newcomer.token))
  if (work !== null) throw occupied(machine, work, newcomer.token)
  await requireFreePorts(machine)
  const offer = await rehearse(newcomer, machine.peerListen)
  // A node that an earlier run has started may have shown its directory to the cluster.
  const isOwnData = contents.kind === 'untouched' && contents.nodeId === offer.node_id
  if (offer.has_connected && !isOwnData)
    throw new CommandError(
      `this machine joined with that invitation as node ${offer.node_id}, but that node's data is not in ${machine.dataDirectory}. If it is lost, join with a new line from: ipam cluster invite --replace ${offer.node_id}`,
      exitCodes.refused,
    )
  await checkConfiguration(machine, settingsOf(offer, machine))
  await nonce.store()
  const joined = await askAdmission(newcomer, offer.members)
  if (joined.credentials === null) throw new Error('the cluster answered without its secret')
  const {
    secret,
    secret_also: secondSecret = null,
    ca_cert: cert,
    ca_key: key,
  } = joined.credentials
  const settings = settingsOf(joined, machine)
  try {
    // Another newcomer may have taken the id of the rehearsal.
    await checkConfiguration(machine, settings)
    if (contents.kind === 'untouched' && !isOwnData) await moveDataAside(machine)
    await writeMemberFiles(machine, { ...settings, secret, secondSecret, authority: { cert, key } })
  } catch (error) {
    throw new CommandError(
      `this machine was admitted as node ${joined.node_id}, but its files were not written (${(error as Error).message}): correct that, and run the same command again`,
      exitCodes.unfinished,
    )
  }
  return joined
}

function describe(joined: Api.Joined, machine: Machine): string {
  return `This machine is node ${joined.node_id} of the cluster, at https://${machine.apiAddress}.\n${describeRole(joined)}\n`
}

function describeRole({ replaces, stays_learner, voting }: Api.Joined): string {
  if (stays_learner)
    return 'It gets a copy of the data, but no vote until a third node has joined as a voter: two voters are weaker than one.'
  const replacing = `It takes the place of node ${replaces} once it has caught up.`
  if (voting !== false)
    return replaces === null ? 'It gets its vote once it has caught up.' : replacing
  const role =
    'It is a non-voting node: it gets a copy of the data and serves clients, but never votes or leads.'
  return replaces === null ? role : `${role} ${replacing}`
}
