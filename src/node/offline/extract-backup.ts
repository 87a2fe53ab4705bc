// Extracts the state from a backup file, verifying every byte.
import { type FileHandle, open, rm } from 'node:fs/promises'
import { type BackupHeader, BackupReader } from '../../backup/index.js'

const READ_BYTES = 1 << 20

/**
 * @param outputPath where to write the SQLite database; deleted on failure
 * @throws BackupDamagedError, or an I/O error
 */
export async function extractBackup(file: string, outputPath: string): Promise<BackupHeader> {
  const reader = new BackupReader()
  const output = await open(outputPath, 'wx', 0o600)
  try {
    for await (const bytes of piecesOf(file)) await writeAll(output, reader.push(bytes))
    const header = reader.end()
    await output.sync()
    await output.close()
    return header
  } catch (error) {
    await output.close().catch(() => {})
    await rm(outputPath, { force: true })
    throw error
  }
}

/** All pieces share one buffer, because the allocator would keep the memory of a stream's many buffers. */
async function* piecesOf(file: string): AsyncGenerator<Uint8Array> {
  await using input = await open(file, 'r')
  const buffer = Buffer.allocUnsafe(READ_BYTES)
  for (;;) {
    const { bytesRead } = await input.read(buffer)
    if (bytesRead === 0) return
    yield buffer.subarray(0, bytesRead)
  }
}

async function writeAll(file: FileHandle, bytes: Uint8Array): Promise<void> {
  for (let offset = 0; offset < bytes.length;)
    offset += (await file.write(bytes, offset)).bytesWritten
}
