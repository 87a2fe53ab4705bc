// ipam restore: restores a backup as the first member of a new cluster. Lease expiry and history pruning ("effects")
// start switched off.
import { Command } from 'commander'
import { pathExists } from '../../lib/index.js'
import type { RestoreResult } from '../../node/index.js'
import { CommandError, exitCodes, type ProcessIo } from '../index.js'
import {
  configuredNodeId,
  type DirectoryOptions,
  dataDirectoryOf,
  withDirectoryOptions,
} from './data-directory.js'
import { nodeIdOf } from './node-id.js'
import { restoreSecretsOf, sealedJson, sealedLines } from './restore-secrets.js'
import { longRuleNotes, unsureNote } from './unsure-note.js'

type RestoreOptions = DirectoryOptions & {
  readonly nodeId?: number
  readonly oldSecretFile?: readonly string[]
  readonly json?: boolean
}

export function restoreCommand({ stdout, environment }: ProcessIo): Command {
  return withDirectoryOptions(new Command('restore'), 'empty directory to restore into')
    .argument('<file>', 'backup file')
    .option('--node-id <id>', 'id of the restored node (default: as for ipam serve)', nodeIdOf)
    .option(
      '--old-secret-file <file>',
      "file with a secret that encrypted values in the backup; they are re-encrypted with this node's secret (repeatable)",
      (file: string, earlier: readonly string[] = []) => [...earlier, file],
    )
    .option('--json', 'print what was restored as JSON')
    .action(async (file: string, options: RestoreOptions) => {
      if (!pathExists(file)) throw new CommandError(`there is no file ${file}`, exitCodes.usage)
      const { restoreDirectory } = await import('../../node/index.js')
      const nodeId = options.nodeId ?? configuredNodeId(options, environment)
      const directory = dataDirectoryOf(options, environment)
      const configFile = options.config ?? environment.IPAM_CONFIG
      const secrets = restoreSecretsOf(options.oldSecretFile ?? [], configFile, environment)
      const restored = await restoreDirectory({ file, directory, nodeId, secrets })
      stdout(
        `${options.json ? json(restored) : describe(restored, directory, nodeId, configFile)}\n`,
      )
    })
}

function json({
  header,
  report,
  clusterUuid,
  index,
  sealed,
  unsureScopeCount,
}: RestoreResult): string {
  const { clusterId } = header
  const from = { cluster_uuid: header.clusterUuid, index: header.index, term: header.term }
  const summary = { cluster_id: clusterId, cluster_uuid: clusterUuid, index, effects: false }
  return JSON.stringify(
    {
      ...summary,
      from,
      verified: report.verified,
      notes: report.notes,
      unsure_scopes: unsureScopeCount,
      ...sealedJson(sealed),
    },
    null,
    2,
  )
}

function describe(
  { header, report, clusterUuid, index, sealed, unsureScopeCount, longRules }: RestoreResult,
  dataDir: string,
  nodeId: number,
  configFile: string | undefined,
): string {
  const { networks, allocations, liveClaims } = report.verified
  const clusterIdVariable = header.clusterId === 1 ? '' : `IPAM_CLUSTER_ID=${header.clusterId} `
  const configFlag = configFile === undefined ? '' : ` --config ${configFile}`
  return [
    `restored: ${networks} networks, ${allocations} allocations, ${liveClaims} of them live; every byte and every rule verified`,
    `backup:   index ${header.index} of cluster ${header.clusterUuid}, taken ${new Date(header.timeMs).toISOString()}`,
    `cluster:  ${clusterUuid}, a new one; node ${nodeId} is its only member, and its log begins at ${index}`,
    'effects:  off. No lease ends and no history is pruned until you say: ipam effects on',
    ...(unsureScopeCount === 0 ? [] : [`dhcp:     ${unsureNote(unsureScopeCount)}`]),
    ...longRuleNotes(longRules, Date.now()).map(note => `          ${note}`),
    ...report.notes.map(note => `note:     ${note}`),
    ...sealedLines(sealed, dataDir),
    '',
    'Restore on one machine only. The others join this node, with empty directories.',
    `start it: ${clusterIdVariable}ipam serve${configFlag} --node ${nodeId} --data-dir ${dataDir}`,
    '          or as its service. To add others: ipam cluster invite, on a new machine after ipam cluster init',
    '          By hand, they start empty with --join, then: ipam cluster add ID HOST:PORT',
  ].join('\n')
}
