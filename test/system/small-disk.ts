// Mounts a small tmpfs and fills it, for disk-full tests.
import { spawnSync } from 'node:child_process'
import { closeSync, mkdirSync, openSync, statfsSync, writeSync } from 'node:fs'
import type { Test } from 'tap'

/** Mounts a file system of `bytes` until the test ends. @returns null on success, otherwise the error message */
export function mountDisk(t: Test, directory: string, bytes: number): string | null {
  mkdirSync(directory)
  const mountArguments = ['-t', 'tmpfs', '-o', `size=${bytes}`, 'tmpfs', directory]
  const { status, stderr, error } = spawnSync('mount', mountArguments, { encoding: 'utf8' })
  if (status !== 0) return error?.message ?? stderr.trim()
  t.teardown(() => void spawnSync('umount', [directory]))
  return null
}

const CHUNK_BYTES = 64 * 1024

/** Appends to `fillerFile` until at most `leftBytes` of the disk are free. */
export function fillDisk(disk: string, fillerFile: string, leftBytes: number): void {
  const file = openSync(fillerFile, 'a')
  const freeBytes = () => {
    const { bavail, bsize } = statfsSync(disk)
    return bavail * bsize
  }
  for (let free = freeBytes(); free > leftBytes; free = freeBytes())
    writeSync(file, Buffer.alloc(Math.min(CHUNK_BYTES, free - leftBytes), 1))
  closeSync(file)
}
