// Loads one part of the bundle (see bin/prepare/bundle.mjs) using V8's code cache from an earlier run. Compilation
// takes a third of startup time, and Node 20 has no built-in compile cache.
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
import { MessageChannel } from 'node:worker_threads'

/** Long enough for a node to have run all of its startup code. */
const SAVE_AFTER_MS = 2000
/** Process events after which it is too late to save. src/cli/local/tune-heap.ts emits the second. */
const LAST_CHANCES = ['exit', 'ipam:v8-flags']
const LARGE_BYTES = 1 << 20

/** The exports of each part. The command line and the node use some of the same libraries. */
const loaded = new Map<string, unknown>()

/** @param file a script consisting of one wrapper function @returns its exports */
export function loadPart(file: URL): unknown {
  if (!loaded.has(file.href)) loaded.set(file.href, runPart(file))
  return loaded.get(file.href)
}

function runPart(file: URL): unknown {
  const cache = cacheUrlOf(file)
  const source = readFileSync(file, 'utf8')
  const cachedData = readCache(cache)
  const script = new Script(source, { filename: file.href, ...(cachedData && { cachedData }) })
  if (cachedData !== null && cachedData.length > LARGE_BYTES) free(cachedData)
  if (script.cachedDataRejected !== false) saveLater(script, cache)
  const module = { exports: {} }
  script.runInThisContext()(module, createRequire(file), loadPart, file.href)
  return module.exports
}

/**
 * The cache file's URL. It includes the script's ctime and the architecture, because V8 would accept a cache made for
 * another source of the same length, or for another CPU type.
 */
function cacheUrlOf(file: URL): URL {
  const { ctimeMs } = statSync(file)
  return new URL(`${file.href}.${process.version}-${process.arch}-${ctimeMs}.cache`)
}

/** What is sent to a closed port is freed at once. It would otherwise stay until the first full collection. */
function free({ buffer }: Buffer): void {
  const { port1 } = new MessageChannel()
  port1.close()
  port1.postMessage(null, [buffer as ArrayBuffer])
}

function readCache(cache: URL): Buffer | null {
  try {
    return readFileSync(cache)
  } catch {
    return null
  }
}

function saveLater(script: Script, cache: URL): void {
  const save = () => {
    clearTimeout(timer)
    for (const event of LAST_CHANCES) process.off(event, save)
    saveCache(script, cache)
  }
  const timer = setTimeout(save, SAVE_AFTER_MS).unref()
  for (const event of LAST_CHANCES) process.on(event, save)
}

/** Saved only next to the program, so anyone who can tamper with the cache could already modify the program. */
function saveCache(script: Script, cache: URL): void {
  const unfinished = new URL(`${cache.href}.${process.pid}.cache`)
  try {
    const handle = openSync(unfinished, 'wx', 0o644)
    try {
      writeFileSync(handle, script.createCachedData())
      // Without fsync, a power failure could leave a corrupt file that crashes V8.
      fsyncSync(handle)
      renameSync(unfinished, cache)
    } finally {
      closeSync(handle)
      rmSync(unfinished, { force: true })
    }
  } catch {
    // No write permission, or the disk is full; the next start compiles again.
  }
}
