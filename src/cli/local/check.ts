// ipam check: verifies a stopped node's log and state, or a backup, and reports what was checked or exactly what is
// wrong.
import { Command } from 'commander'
import { pathExists } from '../../lib/index.js'
import type { BackupReport, DirectoryReport } from '../../node/index.js'
import { announceLargeWork, CommandError, exitCodes, type ProcessIo } from '../index.js'
import { type DirectoryOptions, dataDirectoryOf, withDirectoryOptions } from './data-directory.js'
import { describeRetention } from './trial-restore.js'

type CheckOptions = DirectoryOptions & { readonly json?: boolean }

export function checkCommand({ stdout, environment }: ProcessIo): Command {
  return withDirectoryOptions(new Command('check'), 'directory of the Raft log and the database')
    .argument('[file]', 'backup file to verify instead of a data directory')
    .option('--json', 'print the report as JSON')
    .action(async (file: string | undefined, options: CheckOptions) => {
      const printReport = <R extends { readonly ok: boolean }>(
        report: R,
        text: string,
        subject: string,
      ) => {
        stdout(`${options.json ? JSON.stringify(report, jsonReplacer, 2) : text}\n`)
        if (!report.ok) throw new CommandError(`${subject} is damaged`, exitCodes.refused)
      }
      if (file !== undefined && options.dataDir !== undefined)
        throw new CommandError('give either a backup or --data-dir, not both', exitCodes.usage)
      const { checkBackup, checkDirectory } = await import('../../node/index.js')
      announceLargeWork()
      if (file !== undefined) {
        requireExists(file, 'file')
        const report = await checkBackup(file)
        printReport({ ok: report.state.ok, ...report }, describeBackup(report), 'the backup')
        return
      }
      const directory = dataDirectoryOf(options, environment)
      requireExists(directory, 'directory')
      const report = await checkDirectory(directory)
      printReport(report, describeDirectory(report), 'the data directory')
    })
}

function requireExists(path: string, kind: string): void {
  if (!pathExists(path)) throw new CommandError(`there is no ${kind} ${path}`, exitCodes.usage)
}

function describeDirectory({ findings, notes, log, state }: DirectoryReport): string {
  return [
    ...notes.map(note => `directory: the daemon will not start here, because ${note}`),
    ...findings.map(finding => `directory: ${finding}`),
    ...(findings.length > 0 ? [] : ['directory: identity, log and state belong together']),
    describeLog(log),
    ...describeState(state),
  ].join('\n')
}

/** A corrupt backup file never gets here: it throws an error that locates the damage. */
function describeBackup({ header, state }: BackupReport): string {
  const { clusterId, clusterUuid, index, timeMs, nodeId, version } = header
  return [
    `backup: every byte verified, SHA-256 of the state ${header.stateSha256}`,
    `backup: index ${index}, taken ${new Date(timeMs).toISOString()} by node ${nodeId} (ipam ${version}) of cluster ${clusterId}, ${clusterUuid}`,
    ...describeRetention(state.backupsKeptDays),
    ...describeState(state),
  ].join('\n')
}

function describeState(state: DirectoryReport['state']): string[] {
  const { changes, vrfs, networks, allocations, liveClaims, numberPools, numbers } = state.verified
  return [
    ...state.findings.map(({ area, message }) => `state: ${area}: ${message}`),
    ...state.notes.map(note => `state: note: ${note}`),
    `state: ${state.ok ? 'OK' : 'DAMAGED'} at applied index ${state.appliedIndex ?? 'unknown'}`,
    `verified: ${changes} changes in the chain, ${vrfs} VRFs, ${networks} networks, ${allocations} allocations, ${liveClaims} active allocations without overlap, ${numberPools} number pools, ${numbers} numbers`,
    `state hash: ${state.stateHash ?? 'unknown'}`,
  ]
}

function describeLog(log: DirectoryReport['log']): string {
  switch (log.state) {
    case 'empty':
      return 'log: none was ever created here'
    case 'damaged':
      return `log: DAMAGED: ${log.damage.message}`
    case 'sound':
      return `log: OK, entries ${log.firstIndex} to ${log.lastIndex}, term ${log.hardState.term}, chain head ${log.chainHead}`
  }
}

/** Writes errors and bigints as strings. */
function jsonReplacer(_key: string, value: unknown): unknown {
  if (value instanceof Error) return value.message
  return typeof value === 'bigint' ? value.toString() : value
}
