// Writes a serialized state to a temporary file and runs the checks of `ipam check` on it.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { checkStateFile } from '../../../src/store/index.js'

/** @param image the bytes of a SQLite database @returns the problems found */
export function checkDatabaseBytes(image: Uint8Array): readonly string[] {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-simulated-'))
  try {
    const path = join(directory, 'state.sqlite')
    writeFileSync(path, image)
    return checkStateFile(path).findings.map(({ area, message }) => `check: ${area}: ${message}`)
  } finally {
    rmSync(directory, { recursive: true })
  }
}
