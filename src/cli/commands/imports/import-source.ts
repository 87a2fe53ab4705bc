// The options of `ipam import --source`, and the request that starts a source's run.
import type { Command } from 'commander'
import type { Answer, Client } from '../../../client/index.js'
import { UsageError } from '../../errors.js'
import { nonEmptyList, seconds } from '../../parse.js'
import { formOf, type Source, type UploadOptions } from './import-upload.js'
import { sourceName } from './source-support.js'

const RUNS_PATH = '/api/v1/sources/{name}/runs'

export type Run = Answer<'POST', typeof RUNS_PATH>

export type SourceOptions = {
  readonly source?: string
  readonly pruneAfter?: number
  readonly expectEvery?: number
  readonly adopt?: boolean
  readonly force?: boolean
  readonly exclude?: readonly string[]
}

type RunTerms = { readonly name: string; readonly isPreview: boolean; readonly isCheck: boolean }

export function withSourceOptions(command: Command): Command {
  return command
    .option(
      '--source <name>',
      'import as this source, which owns and updates what it creates, and marks what is no longer listed as missing',
      sourceName,
    )
    .option(
      '--prune-after <time>',
      'with --source, remove entries that have been missing for this long, such as 7d; 0s removes them at once',
      seconds,
    )
    .option(
      '--expect-every <time>',
      'with --source, raise an alert if the source stops running at this interval, such as 1h; 0s turns that off',
      seconds,
    )
    .option(
      '--exclude <cidr>',
      "with --source, leave out the rows inside this CIDR, and keep the source's entries there as they are (repeatable)",
      nonEmptyList,
    )
    .option('--adopt', 'with --source, also own matching entries that have no source or holder')
    .option(
      '--force',
      "with --source, accept a listing that lacks many or all of the source's entries",
    )
}

/** @throws UsageError */
export function requireSourceForItsOptions(options: SourceOptions): void {
  if (options.source !== undefined) return
  const { pruneAfter, expectEvery, adopt, force, exclude } = options
  const flags = { 'prune-after': pruneAfter, 'expect-every': expectEvery, adopt, force, exclude }
  for (const [flag, value] of Object.entries(flags))
    if (value !== undefined) throw new UsageError(`--${flag} needs --source NAME`)
}

/** Uploads the listing. Except in a check, the server stores a preview if there are changes, and otherwise records the run. */
export async function startRun(
  client: Client,
  listing: Source,
  options: UploadOptions & SourceOptions,
  { name, isPreview, isCheck }: RunTerms,
): Promise<Run> {
  const choices = {
    prune_after_seconds: options.pruneAfter,
    expected_interval_seconds: options.expectEvery,
    adopt: options.adopt,
    force: options.force,
    exclude: options.exclude?.join(','),
    preview: isPreview,
  }
  const form = await formOf(listing, options, choices)
  const prefer = isCheck ? 'check' : undefined
  return client.call({ method: 'POST', path: RUNS_PATH, params: { name }, prefer, ...form })
}
