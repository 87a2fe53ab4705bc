// ipam restore: restores a backup as the first member of a new cluster. Lease expiry and history pruning ("effects")
// start switched off.
import { Command } from 'commander'
import { pathExists } from '../../lib/index.js'
import type { RestoreResult } from '../../node/index.js'
import { announceLargeWork, CommandError, exitCodes, type ProcessIo } from '../index.js'
import { accessNote, allocationNote, CONFIRM_DATA_OPTION } from './confirm-data.js'
import {
  configuredNodeId,
  type DirectoryOptions,
  dataDirectoryOf,
  withDirectoryOptions,
} from './data-directory.js'
import { nodeIdOf } from './node-id.js'
import { restoreSecretsOf, sealedJson, sealedLines } from './restore-secrets.js'
import { withServiceVariables } from './service-variables.js'
import { setAsideLines } from './set-aside.js'
import { longRuleNotes, unsureNote } from './unsure-note.js'

type RestoreOptions = DirectoryOptions & {
  readonly nodeId?: number
  readonly oldSecretFile?: readonly string[]
  readonly setAside?: boolean
  readonly confirmData?: boolean
  readonly json?: boolean
}

const SINCE = 'after the backup'

export function restoreCommand(io: ProcessIo): Command {
  return withDirectoryOptions(new Command('restore'), 'directory to restore into')
    .argument('<file>', 'backup file')
    .option(
      '--set-aside',
      "move the directory's current data into a folder inside it; without this option, it must be empty",
    )
    .option(
      '--node-id <id>',
      'id of the restored node (default: as for ipam serve or the service)',
      nodeIdOf,
    )
    .option(
      '--old-secret-file <file>',
      "file with a secret that encrypted values in the backup; they are re-encrypted with this node's secret (repeatable)",
      (file: string, earlier: readonly string[] = []) => [...earlier, file],
    )
    .option(...CONFIRM_DATA_OPTION)
    .option('--json', 'print what was restored as JSON')
    .action(async (file: string, options: RestoreOptions) => {
      if (!pathExists(file)) throw new CommandError(`there is no file ${file}`, exitCodes.usage)
      const { restoreDirectory, restoreOverData } = await import('../../node/index.js')
      announceLargeWork()
      const { environment } = await withServiceVariables(options, io)
      const nodeId = options.nodeId ?? configuredNodeId(options, environment)
      const directory = dataDirectoryOf(options, environment)
      const configFile = options.config ?? environment.IPAM_CONFIG
      const secrets = restoreSecretsOf(options.oldSecretFile ?? [], configFile, environment)
      const restore = options.setAside ? restoreOverData : restoreDirectory
      const restored = await restore({
        file,
        directory,
        nodeId,
        secrets,
        isConfirmed: options.confirmData,
      })
      const text = options.json
        ? json(restored)
        : await describe(restored, directory, nodeId, configFile)
      io.stdout(`${text}\n`)
      if (options.json)
        io.stderr(`${allocationNote(!restored.isUnconfirmed, SINCE)}\n${accessNote(SINCE)}\n`)
    })
}

function json({
  header,
  report,
  clusterUuid,
  index,
  sealed,
  unsureScopeCount,
  setAside,
  isUnconfirmed,
}: RestoreResult): string {
  const { clusterId } = header
  const from = { cluster_uuid: header.clusterUuid, index: header.index, term: header.term }
  const summary = { cluster_id: clusterId, cluster_uuid: clusterUuid, index, effects: false }
  return JSON.stringify(
    {
      ...summary,
      data_confirmed: !isUnconfirmed,
      from,
      verified: report.verified,
      notes: report.notes,
      unsure_scopes: unsureScopeCount,
      ...sealedJson(sealed),
      set_aside: setAside,
    },
    null,
    2,
  )
}

async function describe(
  {
    header,
    report,
    clusterUuid,
    index,
    sealed,
    unsureScopeCount,
    longRules,
    setAside,
    isUnconfirmed,
  }: RestoreResult,
  dataDir: string,
  nodeId: number,
  configFile: string | undefined,
): Promise<string> {
  const { networks, allocations, liveClaims } = report.verified
  const clusterIdVariable = header.clusterId === 1 ? '' : `IPAM_CLUSTER_ID=${header.clusterId} `
  const configFlag = configFile === undefined ? '' : ` --config ${configFile}`
  return [
    `restored: ${networks} networks, ${allocations} allocations, ${liveClaims} of them active; every byte and every rule verified`,
    `backup:   index ${header.index} of cluster ${header.clusterUuid}, taken ${new Date(header.timeMs).toISOString()}`,
    `cluster:  ${clusterUuid}, a new one; node ${nodeId} is its only member, and its log begins at ${index}`,
    `allocate: ${allocationNote(!isUnconfirmed, SINCE)}`,
    `access:   ${accessNote(SINCE)}`,
    'jobs:     background jobs are off, so no lease expires and no history is pruned. To start them: ipam effects on',
    ...(unsureScopeCount === 0 ? [] : [`dhcp:     ${unsureNote(unsureScopeCount)}`]),
    ...longRuleNotes(longRules, Date.now()).map(note => `          ${note}`),
    ...report.notes.map(note => `note:     ${note}`),
    ...sealedLines(sealed),
    ...(setAside === undefined ? [] : await setAsideLines(dataDir, setAside)),
    '',
    'Restore on one machine only. The others join this node, with empty directories (ipam set-aside).',
    `start it: ${clusterIdVariable}ipam serve${configFlag} --node ${nodeId} --data-dir ${dataDir}`,
    '          or as its service. To add others: ipam cluster invite, on a new machine after ipam cluster init',
    '          By hand, they start empty with --join, then: ipam cluster add ID HOST:PORT',
  ].join('\n')
}
