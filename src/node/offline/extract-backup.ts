// Extracts the state from a backup file, verifying every byte.
import { createReadStream } from 'node:fs'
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
    for await (const bytes of createReadStream(file, { highWaterMark: READ_BYTES }))
      await writeAll(output, reader.push(bytes as Buffer))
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

async function writeAll(file: FileHandle, bytes: Uint8Array): Promise<void> {
  for (let offset = 0; offset < bytes.length;)
    offset += (await file.write(bytes, offset)).bytesWritten
}
