// Collects the files that a configuration includes. It may be a stranger's, so only some folders are read.
import { closeSync, openSync, readdirSync, readSync, realpathSync, statSync } from 'node:fs'
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path'
import { decodeTextFile } from '../config/index.js'
import {
  EXPANDED_BYTES_MAX,
  escapeControls,
  expandIncludes,
  type Include,
  type IncludeSyntax,
  IncludesRefused,
  includeSyntaxOf,
  includesTooLarge,
  type OpenedFile,
  type UploadedInclude,
  valueAt,
  withoutSecrets,
} from '../lib/index.js'
import { UsageError } from './errors.js'

type Places = { readonly file: string; readonly root: string | undefined }
type Collected = {
  readonly included: readonly UploadedInclude[]
  /** Why includes were not followed. */
  readonly warnings: readonly string[]
}

/** A file that is too large to have includes is searched this far, so as to refuse it. */
const SEARCHED_BYTES = 1 << 20

/** @param bytes those of `file` @throws UsageError */
export function collectIncludes(bytes: Uint8Array, { file, root }: Places): Collected {
  if (root !== undefined && !isFolder(root)) throw new UsageError(`--root ${root} is not a folder`)
  const isLarge = bytes.length > EXPANDED_BYTES_MAX
  const syntax = includeSyntaxOf(
    decodeTextFile(isLarge ? bytes.subarray(0, SEARCHED_BYTES) : bytes),
  )
  if (syntax === null) return { included: [], warnings: [] }
  const collector = new Collector(syntax, { file, root })
  try {
    expandIncludes(decodeTextFile(bytes), syntax, include => collector.open(include))
  } catch (error) {
    throw error instanceof IncludesRefused ? new UsageError(escapeControls(error.message)) : error
  }
  const entries = [...collector.entries.values()]
  const included = entries.some(({ content }) => content !== null) ? entries : []
  return { included, warnings: [...collector.warnings].map(text => escapeControls(text)) }
}

class Collector {
  /** By path. */
  readonly entries = new Map<string, UploadedInclude>()
  readonly warnings = new Set<string>()
  /** By real path. */
  readonly #names = new Map<string, { readonly name: string | null }>()
  readonly #folder: string
  readonly #root: string | null

  constructor(
    private readonly syntax: IncludeSyntax,
    { file, root }: Places,
  ) {
    this.#folder = realPathOf(dirname(file))
    this.#root = root === undefined ? null : realPathOf(root)
    this.#names.set(realPathOf(file), { name: null })
  }

  *open({ path, takes }: Include): Generator<OpenedFile | null> {
    const place = this.#placeOf(path)
    if (takes === undefined || !isFolder(place)) {
      yield this.#attempt(path, place, real => this.#read(path, real, false))
      return
    }
    this.entries.set(path, { path })
    const names = this.#attempt(path, place, real => readdirSync(real))
    if (names === null) yield null
    for (const name of names?.filter(takes).sort() ?? []) {
      const [inner, innerPlace] = [`${path.replace(/\/$/, '')}/${name}`, join(place, name)]
      if (!isFolder(innerPlace))
        yield this.#attempt(inner, innerPlace, real => this.#read(inner, real, true))
    }
  }

  /** On the old machine itself, a path already leads into the root. */
  #placeOf(path: string): string {
    const place = resolve(this.#folder, path)
    if (this.#root === null || !isAbsolute(path)) return place
    return this.#mayRead(realPathOf(place)) ? place : join(this.#root, path)
  }

  #mayRead(real: string): boolean {
    return isWithin(this.#folder, real) || (this.#root !== null && isWithin(this.#root, real))
  }

  /** All reading goes through here. @returns null, with a warning, if it is not allowed or fails */
  #attempt<Value>(path: string, place: string, read: (real: string) => Value): Value | null {
    let reason =
      this.#root === null
        ? "it lies outside the file's folder; use --root with a copy of the old machine's tree, or --root / on that machine"
        : "it lies outside the file's folder and outside --root"
    try {
      // Only a path that does resolve is read; a missing one may still be told to be outside.
      if (this.#mayRead(realPathOf(place))) return read(realpathSync(place))
    } catch (error) {
      if (error instanceof IncludesRefused) throw error
      const { code, message } = error as NodeJS.ErrnoException
      reason = code === 'ENOENT' ? `${place} is missing` : `it cannot be read: ${message}`
    }
    this.warnings.add(`${path} is not included, as ${reason}`)
    this.entries.set(path, { path, content: null })
    return null
  }

  #read(path: string, real: string, isInFolder: boolean): OpenedFile {
    const stats = statSync(real)
    if (!stats.isFile()) throw new Error('not a regular file')
    if (stats.size > EXPANDED_BYTES_MAX) throw includesTooLarge(path)
    // Latin-1 keeps every byte, whatever the encoding is.
    const raw = readStart(real, stats.size).toString('latin1')
    const bytes = Buffer.from(withoutSecrets(raw, this.syntax), 'latin1')
    const shown = isWithin(this.#folder, real) ? relative(this.#folder, real) : path
    const { name } = valueAt(this.#names, real, { name: shown })
    this.entries.set(path, { path, name, content: bytes.toString('base64') })
    return { name, text: decodeTextFile(bytes), isInFolder }
  }
}

/** The files of /proc say that they are empty, and some never end. */
function readStart(path: string, size: number): Buffer {
  const [bytes, descriptor] = [Buffer.alloc(size), openSync(path, 'r')]
  try {
    if (size > 0 && readSync(descriptor, bytes) < size) throw new Error('it ends too early')
    return bytes
  } finally {
    closeSync(descriptor)
  }
}

/** The absolute path itself if it does not resolve. */
function realPathOf(path: string): string {
  try {
    return realpathSync(path)
  } catch {
    return resolve(path)
  }
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory()
  } catch {
    return false
  }
}

function isWithin(folder: string, path: string): boolean {
  return path === folder || path.startsWith(folder.endsWith(sep) ? folder : folder + sep)
}
