// Lists and writes the files of a package. Their modes are set here, not taken from the clone.
import {
  chmodSync,
  copyFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'

export const PLAIN = 0o644
export const EXECUTABLE = 0o755

/** Paths relative to `directory`, without those of the packages installed in it. */
export function filesIn(directory) {
  return readdirSync(directory, { withFileTypes: true }).flatMap(entry => {
    if (!entry.isDirectory()) return [entry.name]
    if (entry.name === 'node_modules') return []
    return filesIn(join(directory, entry.name)).map(path => join(entry.name, path))
  })
}

export function copy(source, target, mode = PLAIN) {
  mkdirSync(dirname(target), { recursive: true })
  copyFileSync(source, target)
  chmodSync(target, mode)
}

export function write(target, content) {
  mkdirSync(dirname(target), { recursive: true })
  writeFileSync(target, content)
}

export function readManifest(directory) {
  return JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8'))
}
