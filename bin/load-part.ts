// Loads one part of the bundle (see bin/prepare/bundle.mjs) using V8's code cache from an earlier run. Compilation
// takes a third of startup time. With Node's `enableCompileCache`, `ipam --version` takes a tenth longer than with this.
import {
  accessSync,
  closeSync,
  constants,
  fsyncSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { open, rename, rm } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { Script } from 'node:vm'
import { MessageChannel } from 'node:worker_threads'

/** Long enough for a node to have run all of its startup code. */
const SAVE_AFTER_MS = 2000
/** src/cli/local/tune-heap.ts emits this process event before it changes V8's flags, which a cache must match. */
const FLAGS_EVENT = 'ipam:v8-flags'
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
  if (script.cachedDataRejected !== false && canSave(cache)) saveLater(script, cache)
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

/** Creating a cache takes time, which an installation that is read-only would waste at every start. */
function canSave(cache: URL): boolean {
  try {
    accessSync(new URL('.', cache), constants.W_OK)
    return true
  } catch {
    return false
  }
}

/** Saved only next to the program, so anyone who can tamper with the cache could already modify the program. */
function saveLater(script: Script, cache: URL): void {
  const unfinished = new URL(`${cache.href}.${process.pid}.cache`)
  let data: Buffer | null = null
  const saveAtExit = (): void => saveNow(data ?? script.createCachedData(), unfinished, cache)
  const save = (): void => {
    clearTimeout(timer)
    process.off(FLAGS_EVENT, save)
    data = script.createCachedData()
    saveInBackground(data, unfinished, cache)
      // If the disk is full, the next start compiles again.
      .catch(() => {})
      .finally(() => {
        data = null
        process.off('exit', saveAtExit)
      })
  }
  const timer = setTimeout(save, SAVE_AFTER_MS).unref()
  process.on(FLAGS_EVENT, save)
  process.on('exit', saveAtExit)
}

/** A node may be serving by now, so its main thread must not wait for the disk. */
async function saveInBackground(data: Buffer, unfinished: URL, cache: URL): Promise<void> {
  const file = await open(unfinished, 'wx', 0o644)
  try {
    await file.writeFile(data)
    // Without fsync, a power failure could leave a corrupt file that crashes V8.
    await file.sync()
    await rename(unfinished, cache)
  } finally {
    await file.close()
    await rm(unfinished, { force: true })
  }
}

/** For a process that is exiting. It uses its own file, which an unfinished background save cannot rename. */
function saveNow(data: Buffer, abandoned: URL, cache: URL): void {
  const unfinished = new URL(`${abandoned.href}.exit.cache`)
  try {
    rmSync(abandoned, { force: true })
    const handle = openSync(unfinished, 'wx', 0o644)
    try {
      writeFileSync(handle, data)
      fsyncSync(handle)
      renameSync(unfinished, cache)
    } finally {
      closeSync(handle)
      rmSync(unfinished, { force: true })
    }
  } catch {
    // As in the background, the next start compiles again.
  }
}
