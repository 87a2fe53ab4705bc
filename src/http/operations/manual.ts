// /manual/: serves the manual, which bin/manual renders at build time. It needs no state, so a node also serves it
// while it is starting or has stopped serving, which is when its messages send an administrator there.
import { sendText } from '../answer/send.js'
import { defineRoute, type PageAnswer, type Route } from '../route.js'
import { BuiltFiles, HTML, INDEX_PAGE } from './built-files.js'

const files = new BuiltFiles('manual')

export const manualRoutes: readonly Route[] = [
  defineRoute({
    method: 'GET',
    paths: ['/manual', '/manual/*path'],
    id: 'manual',
    tag: 'Console',
    summary: 'The manual',
    permission: 'open',
    answers: { 200: { description: 'A page or an asset.', type: 'text/html' } },
    pageWhileStarting: manualPage,
    handle: async call => {
      const page = await manualPage(call.request.url ?? '', call.header('accept-encoding') ?? '')
      sendText(call, page.status, page.body, page.type, page.headers, call.app.fixedPageHeaders)
      return null
    },
  }),
]

/** All links and redirects are relative, so that they work under the path prefix of a reverse proxy. */
async function manualPage(url: string, acceptEncoding: string): Promise<PageAnswer> {
  const [path = ''] = url.split('?', 1)
  if (path === '/manual') return redirect('manual/')
  const names = await files.names()
  if (names === null) return notFound('This program was built without the manual.')
  const name = path.slice('/manual/'.length) || INDEX_PAGE
  if (names.has(name)) return { status: 200, ...(await files.read(name, acceptEncoding)) }

  const root = `./${'../'.repeat(name.split('/').length - 1)}`
  // Messages and alerts cite a page by its source, such as docs/operate/recover.md.
  const page = name.replace(/^docs\/|\.(md|html)$/g, '')
  const cited = `${page}.html`
  if (names.has(cited)) return redirect(root + cited)
  return notFound(`The manual has no such page. See its <a href="${root}">contents</a>.`)
}

function redirect(location: string): PageAnswer {
  return { status: 302, body: '', type: HTML, headers: ['Location', location] }
}

function notFound(html: string): PageAnswer {
  const body = `<!doctype html><html lang="en"><title>Not found</title><p>${html}</p></html>`
  return { status: 404, body, type: HTML, headers: [] }
}
