// Tells `ipam backup` whether what it wrote would restore. The code of a node is loaded only for this.
import { appendFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { RestoreVerdict } from '../../node/index.js'
import { announceLargeWork } from '../index.js'

export type { RestoreVerdict }

export async function verdictOnFile(file: string): Promise<RestoreVerdict> {
  const { tryRestore } = await import('./trial-part.js')
  announceLargeWork()
  return tryRestore(file)
}

/**
 * Judges a backup that goes to no file, by a temporary copy. Trouble with the copy never interrupts the download.
 * @param download passes each piece of the backup to `copy`
 * @throws what `download` throws
 */
export async function verdictOnStream(
  { bytes, directory }: { readonly bytes: number; readonly directory: string },
  download: (copy: (piece: Uint8Array) => Promise<void>) => Promise<unknown>,
): Promise<RestoreVerdict> {
  const { assertRoomForTrial, createCheckFolder, writableDirectory } = await import(
    './trial-part.js'
  )
  let folder: string
  try {
    const parent = await writableDirectory(directory)
    // For the copy, and for the state that is extracted from it.
    await assertRoomForTrial(parent, 2 * bytes)
    folder = await createCheckFolder(parent)
  } catch (error) {
    await download(async () => {})
    return undecided(error)
  }
  const file = join(folder, 'backup')
  let failure: RestoreVerdict | null = null
  try {
    await download(async piece => {
      failure ??= await appendFile(file, piece).then(() => null, undecided)
    })
    return failure ?? (await verdictOnFile(file))
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}

/** deploy/ipam-backup parses this line. From `ipam backup`, it also means that the trial restore succeeded. */
export function describeRetention(days: number | null): string[] {
  return days === null ? [] : [`backup: to be kept for ${days} days, as this cluster is set`]
}

function undecided(error: unknown): RestoreVerdict {
  return { restorable: null, reason: (error as Error).message }
}
