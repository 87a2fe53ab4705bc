// ipam export: writes the server's data to a file, once or after every change.
import { spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { access, mkdir, open, rename, rm } from 'node:fs/promises'
import { basename, dirname, extname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Command, Option } from 'commander'
import { deferred, exportFormats } from '../../lib/index.js'
import { ChangeStream } from '../change-stream.js'
import {
  type ApiRequest,
  type Client,
  RefusedError,
  type Stream,
  UnreachableError,
} from '../client.js'
import { clientOptions, contextOf, type ProcessIo } from '../context.js'
import { UsageError } from '../errors.js'
import { byCidr } from '../names.js'

/** Minimum pause between exports with --watch. */
const PAUSE_MS = 200
const RETRY_MS = 1000
/** Idle timeout; there is no limit on an export's total duration. */
const IDLE_TIMEOUT_MS = 600_000

type Options = {
  readonly format?: string
  readonly entries?: string
  readonly network?: string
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

export function exportCommand(surroundings: ProcessIo): Command {
  const command = clientOptions(new Command('export'))
    .argument('[file]', 'where to; default: standard output')
    .addOption(
      new Option('--format <name>', 'default: taken from the file name, otherwise csv').choices(
        exportFormats,
      ),
    )
    .option('--entries <kinds>', 'such as network,address (default: all that the format can hold)')
    .option('--network <id|cidr>', 'only entries in this network')
    .option('--vrf <name>', 'only in this VRF')
    .option('--search <words>', 'only entries with all of these words')
    .option('--tags <a,b>', 'only entries with one of these tags')
    .option('--state <states>', 'only addresses that are used, conflict, block or reserved')
    .option('--expires-before <time>', 'only addresses that expire before this time')
    .option('--pool <name>', 'only the numbers of this pool')
    .option('--domain <name>', 'domain for a zone file, and for host names without one')
    .option('--force', 'overwrite an existing file')
    .option('--watch <directory>', 'keep a file in this directory up to date as the data changes')
    .option('--run <command>', 'with --watch: command to run after each update of the file')
  return command.action(async (file: string | undefined, flags: Options) => {
    const { client } = contextOf(command, surroundings)
    const options = await byCidr(client, flags)
    const { watch } = options
    if (watch !== undefined) {
      if (file !== undefined) throw new UsageError('with --watch, the file gets a name by itself')
      await keepUpdated(client, surroundings, { ...options, watch })
      return
    }
    if (options.run !== undefined) throw new UsageError('--run is for --watch')
    const format = options.format ?? formatOf(file)
    const request = requestOf(format, options)
    if (file === undefined || file === '-') {
      const { body } = await download(client, request)
      for await (const piece of body) await surroundings.writeBytes(piece)
      return
    }
    if (options.force !== true && (await exists(file)))
      throw new UsageError(`${file} is there already; --force replaces it`)
    await writeAtomic(client, request, file)
  })
}

async function download(client: Client, request: ApiRequest): Promise<Stream> {
  const stalled = new AbortController()
  const timer = setTimeout(() => stalled.abort(), IDLE_TIMEOUT_MS).unref()
  const { header, body } = await client.open(request, stalled.signal)
  async function* pieces(): Stream['body'] {
    for await (const piece of body) {
      timer.refresh()
      yield piece
    }
    clearTimeout(timer)
  }
  return { header, body: pieces() }
}

function formatOf(file: string | undefined): string {
  const extension = extname(file ?? '').slice(1)
  return ['xlsx', 'json'].includes(extension) ? extension : 'csv'
}

function requestOf(format: string, options: Options): ApiRequest {
  const { entries, network, vrf, search: q, tags, state, pool, domain } = options
  const conditions = { q, tags, state, expires_before: options.expiresBefore, pool }
  const query = { format, entries, network, vrf, ...conditions, domain }
  return { method: 'GET', path: '/api/v1/export', query }
}

/** A written file's revision and content hash. */
type Written = { readonly revision: number; readonly hash: string }

/** Left out of the hash: the revision can change while the content stays the same. */
const REVISION = /^\{"revision":\d+|^@\tIN SOA.*$/m

/** Writes a temporary file and renames it, so readers never see a partial export. */
async function writeAtomic(client: Client, request: ApiRequest, path: string): Promise<Written> {
  // Servers that load a whole directory skip dotfiles.
  const part = join(dirname(path), `.${basename(path)}.part`)
  const file = await open(part, 'w')
  try {
    const { header, body } = await download(client, request)
    const hash = createHash('sha256')
    let isFirst = true
    for await (const piece of body) {
      await file.writeFile(piece)
      hash.update(isFirst ? Buffer.from(piece).toString('latin1').replace(REVISION, '') : piece)
      isFirst = false
    }
    await file.close()
    await rename(part, path)
    return { revision: Number(header('ipam-revision')), hash: hash.digest('hex') }
  } catch (error) {
    await file.close()
    await rm(part, { force: true })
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
  surroundings: ProcessIo,
  { watch, run, ...options }: Options & { readonly watch: string },
): Promise<never> {
  await mkdir(watch, { recursive: true })
  const format = options.format ?? 'csv'
  const path = join(watch, `ipam.${format}`)
  const request = requestOf(format, options)
  let written = await writeAtomic(client, request, path)
  surroundings.stderr(`${path} is true as of revision ${written.revision}\n`)
  const runHook = () => (run === undefined ? undefined : runShell(run, surroundings))
  await runHook()

  let newest = written.revision
  let wake = deferred<void>()
  const stream = new ChangeStream(client, written.revision + 1, async ({ revision }) => {
    newest = Math.max(newest, revision)
    wake.resolve()
  })
  const following = stream.follow(() => surroundings.stderr('connection lost; trying again\n'))
  for (;;) {
    if (newest <= written.revision) await Promise.race([wake.promise, following])
    wake = deferred()
    // Wait briefly, so a burst of changes causes only one export.
    await sleep(PAUSE_MS)
    const next = await writeAgain(
      client,
      { ...request, query: { ...request.query, min_revision: newest } },
      path,
      surroundings,
    )
    if (next === null) continue
    const isNew = next.hash !== written.hash
    written = next
    if (isNew) await runHook()
  }
}

/** @returns null if no server is available; the old file is kept */
async function writeAgain(
  client: Client,
  request: ApiRequest,
  path: string,
  surroundings: ProcessIo,
): Promise<Written | null> {
  try {
    return await writeAtomic(client, request, path)
  } catch (error) {
    const isTransient =
      error instanceof UnreachableError || (error instanceof RefusedError && error.status >= 500)
    if (!isTransient) throw error
    surroundings.stderr(`${error.message}; trying again\n`)
    await sleep(RETRY_MS)
    return null
  }
}

/** Shows the command's output. A failure is reported but does not end the watch. */
function runShell(command: string, surroundings: ProcessIo): Promise<void> {
  return new Promise(resolve => {
    const child = spawn(command, { shell: true, stdio: ['ignore', 'inherit', 'inherit'] })
    child.once('error', error => surroundings.stderr(`${command}: ${error.message}\n`))
    child.once('close', code => {
      if (code !== 0) surroundings.stderr(`${command} ended with ${code}\n`)
      resolve()
    })
  })
}
