// ipam backup: downloads a backup from a running node, verifying it on the fly, and then tries to restore it.
import { createHash } from 'node:crypto'
import { type FileHandle, open, rename, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname } from 'node:path'
import { Command } from 'commander'
import { type BackupHeader, BackupReader } from '../../../backup/index.js'
import {
  type Api,
  type Client,
  RefusedError,
  type Stream,
  UnreachableError,
} from '../../../client/index.js'
import { escapeControls, pathExists } from '../../../lib/index.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { CommandError, exitCodes } from '../../errors.js'
import {
  describeRetention,
  type RestoreVerdict,
  verdictOnFile,
  verdictOnStream,
} from '../../local/index.js'
import { show } from '../../output/output.js'
import { openTemporaryFile } from '../../temporary-file.js'
import { clientWithBackupKey } from './backup-key.js'

type Download = {
  readonly header: BackupHeader
  readonly bytes: number
  readonly sha256: string
  readonly warnings: readonly Api.Warning[]
}
/** `verdict` is null if no trial restore was wanted. */
type Saved = Download & { readonly file: string; readonly verdict: RestoreVerdict | null }
type BackupOptions = { readonly force?: boolean; readonly check: boolean; readonly level: string }

/** Minimum interval between progress updates. */
const PROGRESS_MS = 500
/** An election takes less. */
const REPORT_WAIT_SECONDS = 3

export function backupCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('backup'))
    .argument('<file>', 'file to write; - for standard output')
    .option('--force', 'overwrite an existing file')
    .option('--no-check', 'skip the trial restore that verifies the backup')
    .option(
      '--level <level>',
      "read consistency: linearizable includes every acknowledged write; none uses this node's current data",
      'linearizable',
    )
  return command.action(async (file: string, options: BackupOptions) => {
    const context = contextOf(command, io)
    const { output } = context
    let { client } = context
    const send = (): Promise<Stream> =>
      client.open(
        { method: 'GET', path: '/api/v1/backup', query: { level: options.level } },
        new AbortController().signal,
      )
    const request = (): Promise<Stream> =>
      send().catch(error => {
        const owner = clientWithBackupKey(client, error)
        if (owner === null) throw error
        client = owner
        return send()
      })
    if (file === '-') {
      const response = await request()
      return sendToStdout(response, options, io, client)
    }
    const saved = await save(file, options, request, io)
    await show(output, asJson(saved), () => describe(saved))
    conclude(saved.verdict, `${saved.file} was kept, but`, io)
    if (saved.verdict?.restorable) await reportChecked(client, saved.header, io)
  })
}

async function sendToStdout(
  response: Stream,
  { check }: BackupOptions,
  io: ProcessIo,
  client: Client,
): Promise<void> {
  if (!check) {
    await receive(response, io, io.writeBytes)
    return
  }
  const space = { bytes: sizeOf(response), directory: io.environment.TMPDIR || tmpdir() }
  let download: Download | undefined
  const verdict = await verdictOnStream(space, async copy => {
    download = await receive(response, io, async bytes => {
      await io.writeBytes(bytes)
      await copy(bytes)
    })
  })
  for (const line of describeSuccess(verdict)) io.stderr(`${line}\n`)
  conclude(verdict, 'the backup was written, but', io)
  if (verdict.restorable && download) await reportChecked(client, download.header, io)
}

/** For the cluster's status. The backup is good whether or not the cluster hears of it. */
async function reportChecked(client: Client, header: BackupHeader, io: ProcessIo): Promise<void> {
  const { clusterUuid, index, timeMs, nodeId } = header
  try {
    await client.call({
      method: 'POST',
      path: '/api/v1/backup/checked',
      body: {
        cluster_uuid: clusterUuid,
        index,
        taken_at: new Date(timeMs).toISOString(),
        node_id: nodeId,
      },
      requestTimeoutSeconds: REPORT_WAIT_SECONDS,
    })
  } catch (error) {
    if (!(error instanceof RefusedError || error instanceof UnreachableError)) throw error
    io.stderr(
      `warning: the cluster's status will not show this backup as checked: ${escapeControls(error.message)}\n`,
    )
  }
}

/** Writes a temporary file and renames it once it is complete, verified, synced and judged. */
async function save(
  path: string,
  { force, check }: BackupOptions,
  request: () => Promise<Stream>,
  io: ProcessIo,
): Promise<Saved> {
  // Check first, so that the server does not make its copy for nothing.
  if (!force) await refuseExisting(path)
  const temporaryPath = `${path}.part`
  const download = await downloadTo(temporaryPath, request, io)
  const verdict = check ? await verdictOnFile(temporaryPath) : null
  // The file that is there may be the last good backup.
  const file = verdict?.restorable === false && pathExists(path) ? `${path}.damaged` : path
  await rename(temporaryPath, file)
  await syncDirectory(dirname(path))
  return { ...download, file, verdict }
}

/** Leaves no file if it fails. */
async function downloadTo(
  path: string,
  request: () => Promise<Stream>,
  io: ProcessIo,
): Promise<Download> {
  const file = await openTemporaryFile(path, 0o600)
  try {
    const download = await receive(await request(), io, async bytes => {
      await writeAll(file, bytes)
      free(bytes)
    })
    await file.sync()
    await file.close()
    return download
  } catch (error) {
    await file.close()
    await rm(path, { force: true })
    throw error
  }
}

/**
 * A trial that could not be made is only a warning: every byte was verified, and the backup may well be good.
 * @param opening begins the message
 * @throws CommandError if the backup would not restore
 */
function conclude(verdict: RestoreVerdict | null, opening: string, { stderr }: ProcessIo): void {
  if (verdict === null || verdict.restorable === true) return
  if (verdict.restorable === false)
    throw new CommandError(`${opening} it would not restore. ${verdict.reason}`, exitCodes.refused)
  stderr(`warning: ${opening} it is not known whether it would restore. ${verdict.reason}\n`)
}

async function refuseExisting(path: string): Promise<void> {
  try {
    await (await open(path, 'r')).close()
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return
    throw error
  }
  throw new Error(`${path} already exists; --force replaces it`)
}

/** @param write resolves when it can accept more data @throws if the backup is truncated or corrupt */
async function receive(
  response: Stream,
  io: ProcessIo,
  write: (bytes: Uint8Array) => Promise<void>,
): Promise<Download> {
  const reader = new BackupReader()
  const sha = createHash('sha256')
  const total = sizeOf(response)
  const progress = new Progress(io, total)
  let bytes = 0
  try {
    for await (const chunk of response.body) {
      reader.push(chunk)
      sha.update(chunk)
      bytes += chunk.length
      progress.update(bytes)
      await write(chunk)
    }
  } catch (error) {
    if (error instanceof UnreachableError)
      throw new UnreachableError(`the connection broke after ${bytes} of ${total} bytes`)
    throw error
  } finally {
    progress.end()
  }
  const header = reader.end()
  const warnings: readonly Api.Warning[] = JSON.parse(response.header('ipam-warnings') ?? '[]')
  for (const { message } of warnings) io.stderr(`warning: ${escapeControls(message)}\n`)
  return { header, bytes, sha256: sha.digest('hex'), warnings }
}

function sizeOf(response: Stream): number {
  return Number(response.header('content-length') ?? 0)
}

async function writeAll(file: FileHandle, bytes: Uint8Array): Promise<void> {
  for (let offset = 0; offset < bytes.length;)
    offset += (await file.write(bytes, offset)).bytesWritten
}

/** A download creates so few objects that V8 would let tens of megabytes pile up, which the allocator then keeps. */
function free({ buffer, byteLength }: Uint8Array): void {
  const isOnlyView = buffer instanceof ArrayBuffer && buffer.byteLength === byteLength
  if (isOnlyView) buffer.transfer(0)
}

async function syncDirectory(path: string): Promise<void> {
  const handle = await open(path, 'r')
  try {
    await handle.sync()
  } finally {
    await handle.close()
  }
}

function asJson({ file, header, bytes, sha256, verdict, warnings }: Saved) {
  return {
    file,
    bytes,
    sha256,
    index: header.index,
    term: header.term,
    taken_at: new Date(header.timeMs).toISOString(),
    cluster_id: header.clusterId,
    cluster_uuid: header.clusterUuid,
    node_id: header.nodeId,
    restorable: verdict?.restorable ?? null,
    notes: verdict?.restorable ? verdict.notes : [],
    ...(warnings.length > 0 && { warnings }),
  }
}

function describe({ file, header, bytes, sha256, verdict }: Saved): string {
  return [
    `${file}: index ${header.index}, term ${header.term}, ${new Date(header.timeMs).toISOString()}, from node ${header.nodeId} of cluster ${header.clusterId}`,
    `${bytes} bytes, verified, SHA-256 ${sha256}`,
    ...describeSuccess(verdict),
    ...(verdict?.restorable ? describeRetention(verdict.backupsKeptDays) : []),
  ].join('\n')
}

function describeSuccess(verdict: RestoreVerdict | null): string[] {
  if (verdict?.restorable !== true) return []
  return ['it would restore: every rule verified', ...verdict.notes.map(note => `note: ${note}`)]
}

/** Progress in a terminal, on one line. */
class Progress {
  #lastShownMs = 0
  #isShown = false

  constructor(
    readonly io: ProcessIo,
    readonly total: number,
  ) {}

  update(bytes: number): void {
    const { isTerminal, stderr } = this.io
    const nowMs = performance.now()
    if (!isTerminal || nowMs - this.#lastShownMs < PROGRESS_MS) return
    this.#lastShownMs = nowMs
    this.#isShown = true
    const percent = this.total === 0 ? '' : ` (${Math.floor((bytes / this.total) * 100)} %)`
    stderr(`\r${bytes} bytes${percent} `)
  }

  end(): void {
    // Carriage return, then the ANSI code that erases the line.
    if (this.#isShown) this.io.stderr('\r\u001b[K')
  }
}
