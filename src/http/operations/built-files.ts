// The static files of one folder under dist/, which are read and compressed at their first request and then cached.
import { readdir, readFile } from 'node:fs/promises'
import { extname, join } from 'node:path'
import { promisify } from 'node:util'
import { brotliCompress, constants } from 'node:zlib'
import { poolTurns, programRoot } from '../../lib/index.js'

export const INDEX_PAGE = 'index.html'
export const HTML = 'text/html; charset=utf-8'

const compress = promisify(brotliCompress)
/** Brotli's highest level takes ten times as long for little gain. */
const BROTLI_QUALITY = 9

const contentTypes: { readonly [extension: string]: string } = {
  '.html': HTML,
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
}
/** These formats are already compressed, so Brotli gains nothing. */
const compressedExtensions: ReadonlySet<string> = new Set(['.png', '.woff2'])

/** `plain` is the uncompressed content. */
type File = { readonly type: string; readonly plain: Buffer; readonly brotli: Buffer | null }
type EncodedFile = { readonly type: string; readonly body: Buffer; readonly headers: string[] }

export class BuiltFiles {
  readonly #directory: string
  readonly #files = new Map<string, Promise<File>>()
  #names: Promise<ReadonlySet<string>> | null = null

  constructor(folder: string) {
    this.#directory = join(programRoot ?? '.', 'dist', folder)
  }

  /** The relative paths of all files; null if the folder has not been built. */
  async names(): Promise<ReadonlySet<string> | null> {
    this.#names ??= this.#list()
    const names = await this.#names
    if (names.has(INDEX_PAGE)) return names
    this.#names = null
    return null
  }

  /** @param name must be one of `names`, so that a request cannot reach any other file */
  async read(name: string, acceptEncoding = ''): Promise<EncodedFile> {
    const { type, plain, brotli } = await this.#cached(name)
    if (brotli === null) return { type, body: plain, headers: [] }
    const headers = ['Vary', 'Accept-Encoding']
    if (!/\bbr\b/.test(acceptEncoding)) return { type, body: plain, headers }
    return { type, body: brotli, headers: [...headers, 'Content-Encoding', 'br'] }
  }

  #cached(name: string): Promise<File> {
    const cached = this.#files.get(name)
    if (cached !== undefined) return cached
    const file = this.#load(name)
    this.#files.set(name, file)
    // Do not remember a failure.
    file.catch(() => this.#files.delete(name))
    return file
  }

  async #load(name: string): Promise<File> {
    const plain = await poolTurns.files.run(() => readFile(join(this.#directory, name)))
    const extension = extname(name)
    const params = { [constants.BROTLI_PARAM_QUALITY]: BROTLI_QUALITY }
    const brotli = compressedExtensions.has(extension)
      ? null
      : await poolTurns.compression.run(() => compress(plain, { params }))
    return { type: contentTypes[extension] ?? 'application/octet-stream', plain, brotli }
  }

  async #list(): Promise<ReadonlySet<string>> {
    try {
      const paths = await poolTurns.files.run(() => readdir(this.#directory, { recursive: true }))
      const files = paths.filter(name => extname(name) !== '')
      return new Set(files.map(name => name.replaceAll('\\', '/')))
    } catch {
      return new Set()
    }
  }
}
