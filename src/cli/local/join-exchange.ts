// What a newcomer asks of a cluster: a rehearsal that uses nothing up, its admission, and whether it has joined.
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { connect, createServer, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Api, describeConnectionError } from '../../client/index.js'
import { type HostPort, parseHostPort } from '../../config/index.js'
import { type JoinToken, softwareVersion } from '../../lib/index.js'
import { CommandError, exitCodes } from '../index.js'
import { type JoinOutcome, requestJoin } from './join-request.js'

export type Newcomer = {
  readonly token: JoinToken
  readonly nonce: string
  readonly raftAddress: string
  readonly apiAddress: string
  readonly commandVersion: number
  /** How long to keep asking a cluster that is there but does not decide. */
  readonly timeoutMs: number
  /** Its reason is thrown. */
  readonly signal: AbortSignal
  readonly onProgress: (message: string) => void
}

type Member = Api.Joined['members'][number]

const RETRY_MS = 500
const PROBE_TIMEOUT_MS = 5_000

/**
 * Finds out whether the cluster would take this machine, and whether it and each living member reach each other.
 * @param peerListen where the node will listen for its peers
 * @throws CommandError
 */
export async function rehearse(
  newcomer: Newcomer,
  peerListen: readonly HostPort[],
): Promise<Api.Joined> {
  const proof = `${createHash('sha256').update(newcomer.nonce).digest('hex')}\n`
  const greet = (socket: Socket) => socket.on('error', () => {}).end(proof, () => socket.destroy())
  const servers = peerListen.map(address => createServer(greet).listen(address))
  try {
    await Promise.all(servers.map(server => once(server, 'listening')))
    const answer = await preview(newcomer)
    const problems = await Promise.all(answer.members.map(member => linkProblem(newcomer, member)))
    const problem = problems.find(found => found !== null)
    if (problem !== undefined) throw new CommandError(problem, exitCodes.refused)
    return answer
  } finally {
    for (const server of servers) server.close()
  }
}

/** A dry run. `node_id` is set if this machine has used the invitation before. @throws CommandError */
export function preview(newcomer: Newcomer): Promise<Api.Joined> {
  return askUntilDecided(newcomer, newcomer.token.addresses, { isDryRun: true })
}

/** Uses the invitation. Asking again gives the same id. @throws CommandError */
export function askAdmission(newcomer: Newcomer, members: readonly Member[]): Promise<Api.Joined> {
  return askUntilDecided(newcomer, addressesOf(newcomer, members), { isDryRun: false })
}

/**
 * For a newcomer whose node runs.
 * @returns the answer that shows that it votes, must wait for a third voter, or has caught up as a non-voter
 * @throws CommandError
 */
export async function awaitJoined(
  newcomer: Newcomer,
  members: readonly Member[],
): Promise<Api.Joined> {
  const deadlineMs = performance.now() + newcomer.timeoutMs
  let isNonVoter = false
  do {
    // Its own node too, as the only other may be the one that it replaces.
    for (const address of new Set([newcomer.apiAddress, ...addressesOf(newcomer, members)])) {
      const outcome = await ask(newcomer, address, true)
      if (outcome.type !== 'answered') continue
      const { answer } = outcome
      if (answer.complete || answer.stays_learner) return answer
      isNonVoter = answer.voting === false
      break
    }
    await sleep(RETRY_MS)
  } while (performance.now() < deadlineMs)
  const missing = isNonVoter ? 'has not caught up' : 'has no vote'
  throw new CommandError(
    `the node has joined and is running, but ${missing} yet. The cluster goes on by itself; see what it waits for: ipam cluster status`,
    exitCodes.unfinished,
  )
}

function addressesOf({ token }: Newcomer, members: readonly Member[]): string[] {
  return [...new Set([...token.addresses, ...members.map(member => member.api_addr)])]
}

/** A member that is down is no obstacle, or a lost node could keep the cluster from growing. */
async function linkProblem(newcomer: Newcomer, member: Member): Promise<string | null> {
  const outcome = await ask(newcomer, member.api_addr, true)
  if (outcome.type === 'refused' && outcome.reason === 'join-unreachable') return outcome.message
  if (outcome.type === 'absent' || outcome.type === 'stranger') {
    newcomer.onProgress(`node ${member.node_id} does not answer, so the way to it is not checked`)
    return null
  }
  const failure = await connectFailure(member.addr)
  if (failure === null) return null
  return `this machine cannot reach the Raft port of node ${member.node_id}, ${member.addr} (${failure}): open it in the firewalls between them, then run this command again`
}

async function connectFailure(address: string): Promise<string | null> {
  const target = parseHostPort(address)
  if (target === null) return 'not a host and a port'
  const socket = connect(target)
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(PROBE_TIMEOUT_MS) })
    return null
  } catch (error) {
    return describeConnectionError(error)
  } finally {
    socket.destroy()
  }
}

async function askUntilDecided(
  newcomer: Newcomer,
  addresses: readonly string[],
  { isDryRun }: { readonly isDryRun: boolean },
): Promise<Api.Joined> {
  const deadlineMs = performance.now() + newcomer.timeoutMs
  for (let round = 0; ; round++) {
    const failures: Failure[] = []
    for (const address of addresses) {
      const outcome = await ask(newcomer, address, isDryRun)
      if (outcome.type === 'answered') return outcome.answer
      if (outcome.type === 'refused') throw new CommandError(outcome.message, exitCodes.refused)
      failures.push({ address, ...outcome })
    }
    const isNobodyThere = failures.every(({ type }) => type !== 'undecided')
    if (isDryRun && round === 0 && isNobodyThere) throw nobodyThere(failures)
    if (performance.now() >= deadlineMs) throw undecided(failures, isDryRun)
    if (round === 0) newcomer.onProgress(`waiting for the cluster (${listed(failures)})`)
    await sleep(RETRY_MS)
  }
}

function ask(newcomer: Newcomer, address: string, isDryRun: boolean): Promise<JoinOutcome> {
  const { caFingerprint, secret } = newcomer.token
  return requestJoin(
    { address, caFingerprint },
    {
      secret: secret.toString('base64url'),
      nonce: newcomer.nonce,
      addr: newcomer.raftAddress,
      api_addr: newcomer.apiAddress,
      version: softwareVersion,
      command_version: newcomer.commandVersion,
      time_ms: Date.now(),
      ...(isDryRun ? { dry_run: true } : {}),
    },
    newcomer.signal,
  )
}

type Failure = { readonly address: string; readonly type: string; readonly message: string }

function nobodyThere(failures: readonly Failure[]): CommandError {
  if (failures.some(({ type }) => type === 'stranger'))
    return new CommandError(
      `another cluster or program answers in place of the one that invited (${listed(failures)}), so the invitation was not sent: check where that address leads from here, and that no proxy ends TLS on the way; if the cluster was made anew, get a new invitation`,
      exitCodes.refused,
    )
  return new CommandError(
    `no member answers (${listed(failures)}): check that one runs, that this machine knows its name, and that no firewall blocks its port; then run this command again`,
    exitCodes.unreachable,
  )
}

function undecided(failures: readonly Failure[], isDryRun: boolean): CommandError {
  const state = isDryRun ? 'nothing was changed' : 'it may have given this machine an id already'
  return new CommandError(
    `the cluster did not decide in time (${listed(failures)}); ${state}. Run this command again once \`ipam cluster status\` on a member shows a leader`,
    isDryRun ? exitCodes.unreachable : exitCodes.unfinished,
  )
}

function listed(failures: readonly Failure[]): string {
  return failures.map(({ address, message }) => `${address}: ${message}`).join('; ')
}
