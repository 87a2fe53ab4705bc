// ipam export: writes the server's data to a file, once or after every change.
import { spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { access, mkdir, rename, rm } from 'node:fs/promises'
import { basename, dirname, extname, join } from 'node:path'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { Command, Option } from 'commander'
import {
  type Api,
  type ApiRequest,
  type Client,
  IdleTimeout,
  RefusedError,
  type Stream,
  UnreachableError,
} from '../../client/index.js'
import { deferred, exportFormats } from '../../lib/index.js'
import { ChangeStream } from '../change-stream.js'
import { contextOf, type ProcessIo, withClientOptions } from '../context.js'
import { UsageError } from '../errors.js'
import { type LabelFilter, labelFilterOf, withLabelFilter } from '../label-options.js'
import { resolveNetworkOption } from '../names.js'
import { addressFamily, type Family } from '../parse.js'
import { openTemporaryFile } from '../temporary-file.js'

/** Minimum pause between exports with --watch. */
const PAUSE_MS = 200
const RETRY_MS = 1000
/** Idle timeout; there is no limit on an export's total duration. */
const IDLE_TIMEOUT_MS = 600_000
/** These leave nothing out, so they have no warnings. */
const LOSSLESS = ['csv', 'xlsx', 'json', 'list']

type Options = LabelFilter & {
  readonly format?: string
  readonly entries?: string
  readonly network?: string
  readonly family?: Family
  readonly vrf?: string
  readonly search?: string
  readonly tags?: string
  readonly state?: string
  readonly expiresBefore?: string
  readonly pool?: string
  readonly domain?: string
  readonly force?: boolean
  readonly watch?: string
  readonly run?: string
}

export function exportCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('export'))
    .argument('[file]', 'file to write; default: standard output')
    .addOption(
      new Option(
        '--format <name>',
        'file format (default: taken from the file name, otherwise csv)',
      ).choices(exportFormats),
    )
    .option(
      '--entries <kinds>',
      'kinds of entry to export, such as network,address (default: all that the format supports)',
    )
    .option('--network <id|cidr>', 'only entries in this network')
    .option('--family <4|6>', 'only entries of this address family', addressFamily)
    .option('--vrf <name>', 'only in this VRF')
    .option('--search <words>', 'only entries with all of these words')
    .option('--tags <a,b>', 'only entries with one of these tags; key=* matches any value')
  withLabelFilter(command)
    .option('--state <states>', 'only addresses in these states: used, conflict, block or reserved')
    .option('--expires-before <time>', 'only addresses that expire before this time')
    .option('--pool <name>', 'only the numbers of this pool')
    .option('--domain <name>', 'domain for a zone file, and for host names without one')
    .option('--force', 'overwrite an existing file')
    .option('--watch <directory>', 'keep a file in this directory up to date as the data changes')
    .option('--run <command>', 'with --watch: command to run after each update of the file')
  return command.action(async (file: string | undefined, flags: Options) => {
    const { client } = contextOf(command, io)
    const options = await resolveNetworkOption(client, flags)
    const { watch } = options
    if (watch !== undefined) {
      if (file !== undefined) throw new UsageError('with --watch, the file is named automatically')
      await keepUpdated(client, io, { ...options, watch })
      return
    }
    if (options.run !== undefined) throw new UsageError('--run is for --watch')
    const format = options.format ?? formatOf(file)
    const request = requestOf(format, options)
    if (file === undefined || file === '-') {
      const { body } = await download(client, request)
      for await (const chunk of body) await io.writeBytes(chunk)
    } else {
      if (options.force !== true && (await exists(file)))
        throw new UsageError(`${file} already exists; --force replaces it`)
      await writeAtomic(client, request, file)
    }
    io.stderr(await readWarnings(client, request))
  })
}

/** The lines for standard error. The file is written by now, so a failure here is only one more warning. */
async function readWarnings(client: Client, request: ApiRequest): Promise<string> {
  if (LOSSLESS.includes(String(request.query?.format))) return ''
  try {
    const { body } = await download(client, { ...request, path: `${request.path}/warnings` })
    const { total, warnings } = (await json(body)) as Api.ExportWarnings
    const rest = total > warnings.length ? [`${total - warnings.length} more are not shown`] : []
    const lines = [...warnings.map(({ message }) => message), ...rest]
    return lines.map(line => `warning: ${line}\n`).join('')
  } catch (error) {
    if (!(error instanceof RefusedError || error instanceof UnreachableError)) throw error
    return `warning: could not ask what the export leaves out: ${error.message}\n`
  }
}

async function download(client: Client, request: ApiRequest): Promise<Stream> {
  const idle = new IdleTimeout(IDLE_TIMEOUT_MS)
  const { header, body } = await client.open(request, idle.signal)
  return { header, body: idle.watch(body) }
}

function formatOf(file: string | undefined): string {
  const extension = extname(file ?? '').slice(1)
  return ['xlsx', 'json'].includes(extension) ? extension : 'csv'
}

function requestOf(format: string, options: Options): ApiRequest {
  const { entries, network, family, vrf, search: q, tags, state, pool, domain } = options
  const conditions = { q, tags, state, expires_before: options.expiresBefore, pool }
  const query = {
    format,
    entries,
    network,
    family,
    vrf,
    ...conditions,
    ...labelFilterOf(options),
    domain,
  }
  return { method: 'GET', path: '/api/v1/export', query }
}

/** A written file's revision and content hash. */
type WrittenFile = { readonly revision: number; readonly hash: string }

/**
 * Matches the revision in a JSON export or in a zone file's SOA record. It is left out of the hash, because it can
 * change while the content does not.
 */
const REVISION = /^\{"revision":\d+|^@\tIN SOA.*$/m

/** Writes a temporary file and renames it, so readers never see a partial export. */
async function writeAtomic(
  client: Client,
  request: ApiRequest,
  path: string,
): Promise<WrittenFile> {
  // A dotfile, because DHCP and DNS servers that load a whole directory skip those.
  const temporaryPath = join(dirname(path), `.${basename(path)}.part`)
  const file = await openTemporaryFile(temporaryPath)
  try {
    const { header, body } = await download(client, request)
    const hash = createHash('sha256')
    let isFirst = true
    for await (const chunk of body) {
      await file.writeFile(chunk)
      hash.update(isFirst ? Buffer.from(chunk).toString('latin1').replace(REVISION, '') : chunk)
      isFirst = false
    }
    await file.close()
    await rename(temporaryPath, path)
    return { revision: Number(header('ipam-revision')), hash: hash.digest('hex') }
  } catch (error) {
    await file.close()
    await rm(temporaryPath, { force: true })
    throw error
  }
}

async function exists(path: string): Promise<boolean> {
  return access(path).then(
    () => true,
    () => false,
  )
}

/** Writes the file, and again after each change. */
async function keepUpdated(
  client: Client,
  io: ProcessIo,
  { watch, run, ...options }: Options & { readonly watch: string },
): Promise<never> {
  await mkdir(watch, { recursive: true })
  const format = options.format ?? 'csv'
  const path = join(watch, `ipam.${format}`)
  const request = requestOf(format, options)
  let written = await writeAtomic(client, request, path)
  io.stderr(`${path} is up to date as of revision ${written.revision}\n`)
  let shownWarnings = ''
  const afterChange = async (): Promise<void> => {
    if (run !== undefined) await runShell(run, io)
    const warnings = await readWarnings(client, request)
    if (warnings !== shownWarnings) io.stderr(warnings)
    shownWarnings = warnings
  }
  await afterChange()

  let newestRevision = written.revision
  let wake = deferred<void>()
  const stream = new ChangeStream(client, { from: written.revision + 1 }, async ({ revision }) => {
    newestRevision = Math.max(newestRevision, revision)
    wake.resolve()
  })
  const following = stream.follow(() => io.stderr('connection lost; trying again\n'))
  for (;;) {
    if (newestRevision <= written.revision) await Promise.race([wake.promise, following])
    wake = deferred()
    // Wait briefly, so a burst of changes causes only one export.
    await sleep(PAUSE_MS)
    const next = await tryWrite(
      client,
      { ...request, query: { ...request.query, min_revision: newestRevision } },
      path,
      io,
    )
    if (next === null) continue
    const hasChanged = next.hash !== written.hash
    written = next
    if (hasChanged) await afterChange()
  }
}

/** @returns null if no server is available; the old file is kept */
async function tryWrite(
  client: Client,
  request: ApiRequest,
  path: string,
  io: ProcessIo,
): Promise<WrittenFile | null> {
  try {
    return await writeAtomic(client, request, path)
  } catch (error) {
    const isTransient =
      error instanceof UnreachableError || (error instanceof RefusedError && error.status >= 500)
    if (!isTransient) throw error
    io.stderr(`${error.message}; trying again\n`)
    await sleep(RETRY_MS)
    return null
  }
}

/** Shows the command's output. A failure is reported but does not end the watch. */
function runShell(command: string, io: ProcessIo): Promise<void> {
  return new Promise(resolve => {
    const child = spawn(command, { shell: true, stdio: ['ignore', 'inherit', 'inherit'] })
    child.once('error', error => io.stderr(`${command}: ${error.message}\n`))
    child.once('close', code => {
      if (code !== 0) io.stderr(`${command} ended with ${code}\n`)
      resolve()
    })
  })
}
