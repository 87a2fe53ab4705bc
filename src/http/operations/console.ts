// /ui: serves the built web console. It is a single-page app, so any path that is not a file gets index.html.
import { readdir, readFile } from 'node:fs/promises'
import { extname, join } from 'node:path'
import { promisify } from 'node:util'
import { brotliCompress, constants } from 'node:zlib'
import { programRoot } from '../../lib/index.js'
import { ApiError } from '../answer/api-error.js'
import { sendText } from '../answer/send.js'
import type { Call } from '../call.js'
import { defineRoute, type Route } from '../route.js'

const directory = join(programRoot ?? '.', 'dist', 'web')
const compress = promisify(brotliCompress)
/** Brotli's highest level takes ten times as long for little gain. */
const BROTLI_QUALITY = 9
const INDEX_PAGE = 'index.html'
const HTML = 'text/html; charset=utf-8'

const contentTypes: { readonly [extension: string]: string } = {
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

/** Loaded on first request and cached; a few hundred kilobytes in total. */
const files = new Map<string, Promise<File>>()
let fileNames: Promise<ReadonlySet<string>> | null = null

export const consoleRoutes: readonly Route[] = [
  defineRoute({
    method: 'GET',
    paths: ['/ui', '/ui/*path'],
    id: 'console',
    tag: 'Console',
    summary: 'The web console',
    permission: 'open',
    answers: { 200: { description: 'The page or an asset.', type: 'text/html' } },
    handle: async call => {
      const [path = ''] = (call.request.url ?? '').split('?', 1)
      const name = path.slice('/ui/'.length)
      fileNames ??= listFiles()
      const available = await fileNames
      if (!available.has(INDEX_PAGE)) {
        fileNames = null
        throw notBuilt()
      }
      if (name !== INDEX_PAGE && extname(name) !== '' && available.has(name))
        await sendFile(call, name)
      else if (extname(name) !== '' && name.startsWith('assets/')) throw noSuchFile(name)
      else await sendPage(call)
      return null
    },
  }),
]

/** Not cacheable, as it references this version's assets. */
async function sendPage(call: Call): Promise<void> {
  const { plain } = await fileNamed(INDEX_PAGE)
  const { publicPath, fixedPageHeaders } = call.app
  const html = plain.toString().replace('<base href="/ui/"', `<base href="${publicPath}/ui/"`)
  sendText(call, 200, html, HTML, ['Cache-Control', 'no-store'], fixedPageHeaders)
}

/** Browsers may cache assets forever, as their names contain a hash of the content. */
async function sendFile(call: Call, name: string): Promise<void> {
  const { type, plain, brotli } = await fileNamed(name)
  const headers = ['Cache-Control', 'public, max-age=31536000, immutable']
  const sendsBrotli = brotli !== null && /\bbr\b/.test(call.header('accept-encoding') ?? '')
  if (brotli !== null) headers.push('Vary', 'Accept-Encoding')
  if (sendsBrotli) headers.push('Content-Encoding', 'br')
  sendText(call, 200, sendsBrotli ? brotli : plain, type, headers, call.app.fixedPageHeaders)
}

function fileNamed(name: string): Promise<File> {
  const cached = files.get(name)
  if (cached !== undefined) return cached
  const file = loadFile(name)
  files.set(name, file)
  // Do not remember a failure.
  file.catch(() => files.delete(name))
  return file
}

async function loadFile(name: string): Promise<File> {
  const plain = await readFile(join(directory, name))
  const extension = extname(name)
  const params = { [constants.BROTLI_PARAM_QUALITY]: BROTLI_QUALITY }
  const brotli = compressedExtensions.has(extension) ? null : await compress(plain, { params })
  return { type: contentTypes[extension] ?? 'application/octet-stream', plain, brotli }
}

async function listFiles(): Promise<ReadonlySet<string>> {
  try {
    const paths = await readdir(directory, { recursive: true })
    return new Set(paths.map(name => name.replaceAll('\\', '/')))
  } catch {
    return new Set()
  }
}

function notBuilt(): ApiError {
  return new ApiError(
    404,
    'no-console',
    'The console is missing from this program: npm run build makes it.',
  )
}

function noSuchFile(name: string): ApiError {
  return new ApiError(404, 'no-such-path', `The console has no file ${name.slice(0, 200)}.`)
}
