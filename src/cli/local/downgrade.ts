// ipam downgrade: prepares a stopped node's directory for the previous release. Without --yes, it only checks.
import { Command } from 'commander'
import {
  ConfigError,
  optionsRefusedByPreviousRelease,
  type RefusedOption,
} from '../../config/index.js'
import { PREVIOUS_RELEASE, pathExists } from '../../lib/index.js'
import type { Downgrade } from '../../node/index.js'
import { CommandError, exitCodes, type ProcessIo } from '../index.js'
import {
  becomeOwnerOf,
  type DirectoryOptions,
  dataDirectoryOf,
  withDirectoryOptions,
} from './data-directory.js'
import { withServiceVariables } from './service-variables.js'

type DowngradeOptions = DirectoryOptions & {
  readonly to?: string
  readonly dryRun?: boolean
  readonly yes?: boolean
  readonly json?: boolean
}

type ConfigReport = {
  /** null if no file was checked. */
  readonly configFile: string | null
  readonly refusedOptions: readonly RefusedOption[]
}

export function downgradeCommand(io: ProcessIo): Command {
  return withDirectoryOptions(
    new Command('downgrade'),
    'directory of the Raft log and the database',
  )
    .option('--to <version>', `release to roll back to: ${PREVIOUS_RELEASE.version}`)
    .option('--dry-run', 'only check whether the node can be rolled back')
    .option('--yes', 'convert the data directory; no data is lost')
    .option('--json', 'print the report as JSON')
    .action(async (options: DowngradeOptions) =>
      downgrade(options, await withServiceVariables(options, io)),
    )
}

async function downgrade(options: DowngradeOptions, io: ProcessIo): Promise<void> {
  requirePreviousRelease(options.to)
  const dataDir = dataDirectoryOf(options, io.environment)
  if (!pathExists(dataDir))
    throw new CommandError(`there is no directory ${dataDir}`, exitCodes.usage)
  const config = checkConfig(options, io)
  const { DowngradeRefusal, downgradeDirectory, loadDriver } = await import('../../node/index.js')
  loadDriver()
  becomeOwnerOf(dataDir)
  const isDryRun = options.dryRun === true || options.yes !== true
  const result = await downgradeDirectory(dataDir, { isDryRun }).catch(error => {
    const { message, code } = error as NodeJS.ErrnoException
    if (code === 'directory-in-use')
      throw new CommandError(`${dataDir} is in use: stop the node first`, exitCodes.refused)
    const isUnchanged = isDryRun || error instanceof DowngradeRefusal
    throw new CommandError(
      isUnchanged
        ? `nothing was changed. ${message}`
        : `the downgrade did not finish (${message}). Nothing is lost, and this program still starts here. Correct that, and run the same command again`,
      exitCodes.refused,
    )
  })
  const report = { ...result, ...config, isDone: !isDryRun }
  io.stdout(`${options.json ? JSON.stringify(report, null, 2) : describe(report)}\n`)
  if (options.dryRun) return
  if (isDryRun)
    throw new CommandError('nothing was changed; to go ahead, pass --yes', exitCodes.usage)
  const say = options.json ? io.stderr : io.stdout
  say(`\n${nextSteps(report)}\n`)
}

/** @throws CommandError */
function requirePreviousRelease(wanted: string | undefined): void {
  const { version } = PREVIOUS_RELEASE
  if (wanted === version) return
  const message =
    wanted === undefined
      ? `name the release to roll back to: --to ${version}`
      : `--to takes only ${version}, not ${wanted}. To return to an older release, install it and restore a backup that it made`
  throw new CommandError(message, exitCodes.usage)
}

/** A broken configuration must not keep anybody from going back. */
function checkConfig(
  { config }: DirectoryOptions,
  { environment, stderr }: ProcessIo,
): ConfigReport {
  const file = config ?? environment.IPAM_CONFIG ?? null
  try {
    const refusedOptions = optionsRefusedByPreviousRelease({ file, environment, flags: {} })
    return { configFile: file, refusedOptions }
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    stderr(`warning: ${error.message}. The options were not checked\n`)
    return { configFile: null, refusedOptions: [] }
  }
}

function describe(report: Downgrade & ConfigReport): string {
  const { nodeId, to, commandVersion, schemaBefore, schemaAfter, unappliedCount } = report
  const schema =
    schemaAfter === schemaBefore
      ? `schema ${schemaBefore}, which ${to} reads`
      : `from schema ${schemaBefore} to ${schemaAfter}`
  return [
    `node:    ${nodeId}, at command version ${commandVersion}; it can go back to ${to}`,
    `state:   ${schema}; applied up to entry ${report.appliedIndex}`,
    `log:     kept; entries not yet applied: ${unappliedCount}`,
    ...describeOptions(report).map(line => `options: ${line}`),
  ].join('\n')
}

function describeOptions({ to, configFile, refusedOptions }: Downgrade & ConfigReport): string[] {
  const lines = refusedOptions.map(
    ({ key, source, reason }) => `${to} refuses ${key} in ${source}: ${reason}`,
  )
  if (configFile === null)
    return [...lines, 'no file was checked; if the node has one, give --config']
  return lines.length === 0 ? [`${to} accepts ${configFile}`] : lines
}

/** The options come second: this program, started without its hold, could close the way back. */
function nextSteps({ nodeId, to, refusedOptions }: Downgrade & ConfigReport): string {
  const keys = refusedOptions.map(({ key }) => key).join(', ')
  const steps = [
    `Install ${to} (commit ${PREVIOUS_RELEASE.commit}) before the node starts again: this program would undo the downgrade.`,
    ...(keys === '' ? [] : [`Then remove or change these options: ${keys}.`]),
    'Start the node. It builds its search index anew.',
  ]
  const lines = steps.map((step, at) => `${at + 1}. ${step}`)
  return [`Node ${nodeId} is ready for ${to}.`, ...lines].join('\n')
}
