// ipam backup: downloads a backup from a running node, verifying it on the fly.
import { createHash } from 'node:crypto'
import { type FileHandle, open, rename, rm } from 'node:fs/promises'
import { dirname } from 'node:path'
import { Command } from 'commander'
import { type BackupHeader, BackupReader } from '../../backup/index.js'
import { type Stream, UnreachableError } from '../client.js'
import { contextOf, type ProcessIo, withClientOptions } from '../context.js'
import { show } from '../output.js'
import { openTemporaryFile } from '../temporary-file.js'

type Download = { readonly header: BackupHeader; readonly bytes: number; readonly sha256: string }
type BackupOptions = { readonly force?: boolean; readonly level: string }

/** Minimum interval between progress updates. */
const PROGRESS_MS = 500

export function backupCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('backup'))
    .argument('<file>', 'file to write; - for standard output')
    .option('--force', 'overwrite an existing file')
    .option(
      '--level <level>',
      'linearizable: include every acknowledged write; none: whatever this node has now',
      'linearizable',
    )
  return command.action(async (file: string, options: BackupOptions) => {
    const { client, output } = contextOf(command, io)
    const request = () =>
      client.open(
        { method: 'GET', path: '/api/v1/backup', query: { level: options.level } },
        new AbortController().signal,
      )
    if (file === '-') {
      await receive(await request(), io, bytes => io.writeBytes(bytes))
      return
    }
    const download = await save(file, options.force === true, request, io)
    await show(output, asJson(file, download), () => describe(file, download))
  })
}

/** Writes a temporary file and renames it once it is complete, verified and synced. */
async function save(
  path: string,
  force: boolean,
  request: () => Promise<Stream>,
  io: ProcessIo,
): Promise<Download> {
  // Check first, so that the server does not make its copy for nothing.
  if (!force) await refuseExisting(path)
  const temporaryPath = `${path}.part`
  const file = await openTemporaryFile(temporaryPath, 0o600)
  try {
    const download = await receive(await request(), io, bytes => writeAll(file, bytes))
    await file.sync()
    await file.close()
    await rename(temporaryPath, path)
    await syncDirectory(dirname(path))
    return download
  } catch (error) {
    await file.close()
    await rm(temporaryPath, { force: true })
    throw error
  }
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
  const total = Number(response.header('content-length') ?? 0)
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
  return { header: reader.end(), bytes, sha256: sha.digest('hex') }
}

async function writeAll(file: FileHandle, bytes: Uint8Array): Promise<void> {
  for (let offset = 0; offset < bytes.length; )
    offset += (await file.write(bytes, offset)).bytesWritten
}

async function syncDirectory(path: string): Promise<void> {
  const handle = await open(path, 'r')
  try {
    await handle.sync()
  } finally {
    await handle.close()
  }
}

function asJson(file: string, { header, bytes, sha256 }: Download) {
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
  }
}

function describe(file: string, { header, bytes, sha256 }: Download): string {
  return [
    `${file}: index ${header.index}, term ${header.term}, ${new Date(header.timeMs).toISOString()}, from node ${header.nodeId} of cluster ${header.clusterId}`,
    `${bytes} bytes, verified, SHA-256 ${sha256}`,
  ].join('\n')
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
