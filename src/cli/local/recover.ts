// ipam cluster recover: turns a surviving node into a new cluster after quorum is lost. Without --yes, it only
// shows what would happen.
import { Command } from 'commander'
import { pathExists } from '../../lib/index.js'
import type { RecoveryPlan } from '../../node/index.js'
import { CommandError, exitCodes, type ProcessIo } from '../index.js'
import { type DirectoryOptions, dataDirectoryOf, withDirectoryOptions } from './data-directory.js'
import { unsureNote } from './unsure-note.js'

type RecoverOptions = DirectoryOptions & {
  readonly yes?: boolean
  readonly dryRun?: boolean
  readonly json?: boolean
}

export function recoverCommand({ stdout, stderr, environment }: ProcessIo): Command {
  return withDirectoryOptions(new Command('recover'), 'where its log and state are kept')
    .description('turn a stopped node into a new cluster when the majority is permanently lost')
    .option('--dry-run', 'only show what data this node has, to compare the surviving nodes')
    .option('--yes', 'recover; changes that only the other nodes had are lost')
    .option('--json', 'print the report as JSON')
    .action(async (options: RecoverOptions) => {
      const dataDir = dataDirectoryOf(options, environment)
      if (!pathExists(dataDir))
        throw new CommandError(`there is no directory ${dataDir}`, exitCodes.usage)
      const { planRecovery, recoverDirectory } = await import('../../node/index.js')
      const plan = await planRecovery(dataDir)
      stdout(`${options.json ? JSON.stringify(plan, null, 2) : describe(plan)}\n`)
      if (options.dryRun) return
      if (!options.yes)
        throw new CommandError('nothing was changed; to go ahead, pass --yes', exitCodes.usage)
      const { nodeId, clusterUuid, index, notes, unsureScopeCount } = await recoverDirectory(
        dataDir,
      ).catch((error: Error) => {
        throw new CommandError(
          `the recovery did not finish (${error.message}). Nothing is lost: correct that, and run the same command again`,
          exitCodes.refused,
        )
      })
      const text = `\nNode ${nodeId} is the only member of the new cluster ${clusterUuid}; its log begins at ${index}. Start it as usual; add others under new ids, with empty directories: ipam cluster add ID HOST:PORT`
      if (!options.json) stdout(`${text}\n`)
      const say = options.json ? stderr : stdout
      if (unsureScopeCount > 0) say(`DHCP: ${unsureNote(unsureScopeCount)}\n`)
      for (const note of notes) stderr(`note: ${note}\n`)
    })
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
    'compare: of the nodes that are left, recover the one whose last entry has the highest term, then the highest number',
    `lost:    whatever the others acknowledged after entry ${lastIndex} without this node`,
    `kept:    all up to there; ${uncommittedNote}`,
    `others:  ${others.length === 0 ? 'none' : `nodes ${others.join(', ')} are refused if they come back; their ids are not used again`}`,
  ].join('\n')
}
