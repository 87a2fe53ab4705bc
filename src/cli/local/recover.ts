// ipam cluster recover: turns a surviving node into a new cluster after quorum is lost. Without --yes, it only
// shows what would happen.
import { join } from 'node:path'
import { Command } from 'commander'
import {
  ConfigError,
  loadGivenOptions,
  type NodeSpec,
  type OptionValues,
} from '../../config/index.js'
import { MEMBERS_FILE, pathExists } from '../../lib/index.js'
import type { RecoveryPlan } from '../../node/index.js'
import { CommandError, exitCodes, type ProcessIo } from '../index.js'
import { accessNote, allocationNote, CONFIRM_DATA_OPTION } from './confirm-data.js'
import { type DirectoryOptions, dataDirectoryOf, withDirectoryOptions } from './data-directory.js'
import { withServiceVariables } from './service-variables.js'
import { longRuleNotes, unsureNote } from './unsure-note.js'

type RecoverOptions = DirectoryOptions & {
  readonly yes?: boolean
  readonly force?: boolean
  readonly confirmData?: boolean
  readonly dryRun?: boolean
  readonly json?: boolean
}

const SINCE = "after this node's last entry"

const KEEP_OFF =
  'Keep the lost machines off, and take them out of the balancer. They stop themselves only if they reach this node when they start; otherwise they can hand out the same addresses. Recover on one machine only.'

const WRITES_MAY_BE_MISSING =
  'Writes do not wait for a non-voting node, so recent acknowledged writes may be missing here. Scan your networks for addresses in use before you confirm the data.'

export function recoverCommand(io: ProcessIo): Command {
  const { stdout, stderr, environment } = io
  return withDirectoryOptions(new Command('recover'), 'directory of the Raft log and the database')
    .description(
      'disaster recovery: turn a stopped node into a new cluster after permanent quorum loss',
    )
    .option('--dry-run', 'only show what data this node has, to compare the surviving nodes')
    .option('--yes', 'recover; changes that only the other nodes had are lost')
    .option('--force', 'recover even if another node still responds, at the risk of split brain')
    .option(...CONFIRM_DATA_OPTION)
    .option('--json', 'print the report as JSON')
    .action(async (options: RecoverOptions) => {
      const dataDir = dataDirectoryOf(options, environment)
      if (!pathExists(dataDir))
        throw new CommandError(`there is no directory ${dataDir}`, exitCodes.usage)
      const { planRecovery, recoverDirectory } = await import('../../node/index.js')
      const plan = await planRecovery(dataDir)
      stdout(`${options.json ? JSON.stringify(plan, null, 2) : describe(plan)}\n`)
      if (plan.nonVoters.includes(plan.nodeId))
        stderr(`warning: node ${plan.nodeId} has no vote. ${WRITES_MAY_BE_MISSING}\n`)
      if (options.dryRun) return
      const given = givenOptions(options, await withServiceVariables(options, io))
      if (!options.force) await refuseIfAnswered(dataDir, plan, (given.nodes ?? []) as NodeSpec[])
      // A node writes that file only if it has the CA's key.
      const canInvite = given['tls.ca_key'] !== undefined || pathExists(join(dataDir, MEMBERS_FILE))
      if (!options.yes)
        throw new CommandError('nothing was changed; to go ahead, pass --yes', exitCodes.usage)
      const choices = { isForced: options.force === true, isConfirmed: options.confirmData }
      const { nodeId, clusterUuid, index, notes, isUnconfirmed, unsureScopeCount, longRules } =
        await recoverDirectory(dataDir, choices).catch((error: Error) => {
          throw new CommandError(
            `the recovery did not finish (${error.message}). Nothing is lost: correct that, and run the same command again`,
            exitCodes.refused,
          )
        })
      const text = `\nNode ${nodeId} is the only member of the new cluster ${clusterUuid}; its log begins at ${index}. Start it as usual; add others under new ids, with empty directories: ipam cluster ${canInvite ? 'invite --count 2' : 'add ID HOST:PORT'}`
      if (!options.json) stdout(`${text}\n`)
      const say = options.json ? stderr : stdout
      say(`${KEEP_OFF}\n${allocationNote(!isUnconfirmed, SINCE)}\n${accessNote(SINCE)}\n`)
      for (const note of nonVoterNotes(plan)) say(`${note}\n`)
      if (unsureScopeCount > 0) say(`DHCP: ${unsureNote(unsureScopeCount)}\n`)
      for (const note of longRuleNotes(longRules, Date.now())) say(`${note}\n`)
      for (const note of notes) stderr(`note: ${note}\n`)
    })
}

/** Empty if the configuration is broken, which must not keep anybody from a recovery. */
function givenOptions(
  { config }: DirectoryOptions,
  { environment, stderr }: Pick<ProcessIo, 'environment' | 'stderr'>,
): Partial<OptionValues> {
  try {
    return loadGivenOptions({
      file: config ?? environment.IPAM_CONFIG ?? null,
      environment,
      flags: {},
    })
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    stderr(`warning: ${error.message}. Members are asked only at their recorded addresses\n`)
    return {}
  }
}

/** @throws CommandError */
async function refuseIfAnswered(
  dataDir: string,
  { nonVoters }: RecoveryPlan,
  configured: readonly NodeSpec[],
): Promise<void> {
  const { findAnsweringMembers } = await import('../../node/index.js')
  const members = await findAnsweringMembers(dataDir, configured)
  if (members.length === 0) return
  const names = members.map(
    ({ nodeId, raftAddress }) =>
      `${nonVoters.includes(nodeId) ? 'non-voting node' : 'node'} ${nodeId} at ${raftAddress}`,
  )
  const majority = nonVoters.length === 0 ? 'a majority' : 'a majority of the voters'
  const advice = members.every(({ nodeId }) => nonVoters.includes(nodeId))
    ? 'non-voting nodes cannot form a quorum, but they may have newer data than this node, or still reach the voters. Check with ipam cluster status that they have no leader. Then stop them, compare them with --dry-run, and recover the node with the newest data'
    : `a recovery would make two clusters that hand out the same addresses. If ${majority} is left, start this node instead. Otherwise stop all other nodes first`
  throw new CommandError(
    `${names.join(' and ')} still ${members.length === 1 ? 'answers' : 'answer'}, so nothing was changed: ${advice}. To recover all the same, add --force`,
    exitCodes.refused,
  )
}

function nonVoterNotes({ nodeId, nonVoters }: RecoveryPlan): string[] {
  return nonVoters.map(id =>
    id === nodeId
      ? `Node ${id} is now a voter.`
      : `Non-voting node ${id} does not follow the new cluster, and can serve outdated data while it runs. Stop it, run ipam set-aside on its machine, and add it again with --no-vote.`,
  )
}

function describe(plan: RecoveryPlan): string {
  const { nodeId, clusterId, clusterUuid, others, lastIndex, lastTerm, committedIndex } = plan
  const uncommitted = lastIndex - committedIndex
  const uncommittedNote =
    uncommitted <= 0
      ? 'its whole log is known to be committed'
      : `${uncommitted} ${uncommitted === 1 ? 'entry' : 'entries'} up to ${lastIndex} will count as committed, although this node was never told that a majority had ${uncommitted === 1 ? 'it' : 'them'}`
  return [
    ...(plan.unfinished
      ? ['A recovery was started here and not finished: run the recovery again to continue.']
      : []),
    `node:    ${nodeId} of cluster ${clusterId}, ${clusterUuid}`,
    `has:     all up to entry ${lastIndex} of term ${lastTerm}; applied up to ${plan.appliedIndex}, ${new Date(plan.appliedTimeMs).toISOString()}`,
    'compare: recover on one machine only: of the nodes that are left, the one whose last entry has the highest term, then the highest number',
    `lost:    whatever the others acknowledged after entry ${lastIndex} without this node`,
    `kept:    all up to there; ${uncommittedNote}`,
    `others:  ${others.length === 0 ? 'none' : `nodes ${others.join(', ')} are left out, and must stay off; their ids are not used again`}`,
    ...(plan.nonVoters.length === 0
      ? []
      : [
          `no vote: ${plan.nonVoters.map(id => `node ${id}`).join(', ')}; a WAN failure looks like the loss of all voters, so confirm at their site that they are down`,
        ]),
  ].join('\n')
}
