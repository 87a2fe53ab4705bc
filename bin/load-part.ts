// Loads a part of the bundled program (prepare/bundle.mjs) with what V8 compiled of it in an earlier run. Compiling is
// a third of a start, and Node 20 has no such cache of its own.
import {
  closeSync,
  fsyncSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { createRequire } from 'node:module'
import { Script } from 'node:vm'

/** By then a node has run what every start runs. */
const SAVE_AFTER_MS = 2000

/** @param file holds one function @returns what it exports */
export function loadPart(file: URL): unknown {
  const cache = cacheOf(file)
  const source = readFileSync(file, 'utf8')
  const cachedData = readCache(cache)
  const script = new Script(source, { filename: file.href, ...(cachedData && { cachedData }) })
  if (script.cachedDataRejected !== false) saveLater(script, cache)
  const module = { exports: {} }
  script.runInThisContext()(module, createRequire(file), loadPart, file.href)
  return module.exports
}

/** V8 itself compares only the length of the source, and not the kind of processor. */
function cacheOf(file: URL): URL {
  const { ctimeMs } = statSync(file)
  return new URL(`${file.href}.${process.version}-${process.arch}-${ctimeMs}.cache`)
}

function readCache(cache: URL): Buffer | null {
  try {
    return readFileSync(cache)
  } catch {
    return null
  }
}

function saveLater(script: Script, cache: URL): void {
  const save = () => saveCache(script, cache)
  process.once('exit', save)
  setTimeout(() => {
    process.off('exit', save)
    save()
  }, SAVE_AFTER_MS).unref()
}

/** Only beside the program: whoever may write there may change the program as well. */
function saveCache(script: Script, cache: URL): void {
  const unfinished = new URL(`${cache.href}.${process.pid}.cache`)
  try {
    const handle = openSync(unfinished, 'wx', 0o644)
    try {
      writeFileSync(handle, script.createCachedData())
      // V8 would crash on what a power cut leaves of an unsynced file.
      fsyncSync(handle)
      renameSync(unfinished, cache)
    } finally {
      closeSync(handle)
      rmSync(unfinished, { force: true })
    }
  } catch {
    // No right to write, or no room: the next start compiles again.
  }
}
