// /ui: serves the built web console. It is a single-page app, so any path that is not a file gets index.html.
import { extname } from 'node:path'
import { ApiError } from '../answer/api-error.js'
import { sendText } from '../answer/send.js'
import type { Call } from '../call.js'
import { defineRoute, type Route } from '../route.js'
import { BuiltFiles, HTML, INDEX_PAGE } from './built-files.js'

const files = new BuiltFiles('web')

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
      const available = await files.names()
      if (available === null) throw notBuilt()
      if (name !== INDEX_PAGE && available.has(name)) await sendFile(call, name)
      else if (extname(name) !== '' && name.startsWith('assets/')) throw noSuchFile(name)
      else await sendPage(call)
      return null
    },
  }),
]

/** Not cacheable, as it references this version's assets. */
async function sendPage(call: Call): Promise<void> {
  const { body } = await files.read(INDEX_PAGE)
  const { publicPath, fixedPageHeaders } = call.app
  const html = body.toString().replace('<base href="/ui/"', `<base href="${publicPath}/ui/"`)
  sendText(call, 200, html, HTML, ['Cache-Control', 'no-store'], fixedPageHeaders)
}

/** Browsers may cache assets forever, as their names contain a hash of the content. */
async function sendFile(call: Call, name: string): Promise<void> {
  const { type, body, headers } = await files.read(name, call.header('accept-encoding') ?? '')
  const caching = ['Cache-Control', 'public, max-age=31536000, immutable']
  sendText(call, 200, body, type, [...caching, ...headers], call.app.fixedPageHeaders)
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
