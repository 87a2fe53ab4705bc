// The OpenAPI documents, /docs (Swagger UI) and /redoc (a plain reference page); they load nothing from other servers.

import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { poolTurns } from '../../lib/index.js'
import { ApiError } from '../answer/api-error.js'
import { prefixPageUrls } from '../answer/public-path.js'
import { sendText } from '../answer/send.js'
import type { Call } from '../call.js'
import type { HttpOptions } from '../options.js'
import { uuidOf } from '../request/uuids.js'
import { defineRoute, type Route } from '../route.js'
import type { Surface } from '../surface.js'
import { docsScript } from './docs-script.js'
import { type ApiDocument, singleDocuments, surfacesOf, wholeDocument } from './documents.js'
import { groups } from './groups.js'
import { type OpenApiDocument, openApiDocument } from './openapi.js'
import { referencePage } from './reference-page.js'

const tag = 'Documentation'
const HTML = 'text/html; charset=utf-8'
const SCRIPT = 'text/javascript; charset=utf-8'

const swaggerFolder = dirname(
  createRequire(import.meta.url).resolve('swagger-ui-dist/package.json'),
)

/** The Swagger UI files the page needs, with their content types. */
const assets: { readonly [file: string]: string } = {
  'swagger-ui.css': 'text/css; charset=utf-8',
  'swagger-ui-bundle.js': SCRIPT,
  'favicon-32x32.png': 'image/png',
}

const swaggerPage = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>IPAM API</title>
<link rel="stylesheet" href="/docs/swagger-ui.css">
<link rel="icon" type="image/png" href="/docs/favicon-32x32.png">
<style>
body { margin: 0 }
#apis { display: flex; flex-wrap: wrap; gap: 0 24px; box-sizing: border-box; max-width: 1460px; margin: auto; padding: 8px 20px 0; font: 15px sans-serif }
#apis a { padding: 10px 0; color: #1a5fb4 }
#apis a[aria-current] { border-bottom: 3px solid; color: #3b4151; font-weight: bold; text-decoration: none }
/* A closed group hides its reference tables, and only the first error shows the headers that all errors have. */
.opblock-tag[data-is-open="false"] table,
.response[data-code="400"] ~ .response .headers-wrapper { display: none }
</style>
</head>
<body>
<nav id="apis" aria-label="APIs"></nav>
<div id="swagger-ui"></div>
<script src="/docs/swagger-ui-bundle.js"></script>
<script src="/docs/initializer.js"></script>
</body>
</html>
`

export function documentationRoutes(
  surfaces: readonly Surface[],
  version: string,
  options: Pick<HttpOptions, 'auth' | 'publicUrl'>,
): Route[] {
  const built = new Map<ApiDocument, OpenApiDocument>()
  const documentFor = (call: Call, api = wholeDocument): OpenApiDocument => {
    const info = { title: 'IPAM', version, description: api.description, groups }
    const document =
      built.get(api) ??
      openApiDocument(surfacesOf(api, surfaces), info, options, (kind, id) =>
        uuidOf(call, kind, id),
      )
    built.set(api, document)
    return document
  }
  return [
    documentRoute(
      '/openapi.json',
      'openApi',
      'The OpenAPI 3.1 document',
      'application/json',
      call => JSON.stringify(documentFor(call)),
    ),
    ...singleDocuments.map(api =>
      documentRoute(
        api.url,
        `openApi_${api.name}`,
        `The document of ${api.basePath} alone`,
        'application/json',
        call => JSON.stringify(documentFor(call, api)),
      ),
    ),
    documentRoute('/docs', 'docs', 'Swagger UI', HTML, () => swaggerPage),
    documentRoute('/redoc', 'redoc', 'Reference on one page', HTML, call =>
      referencePage(documentFor(call)),
    ),
    assetRoute,
  ]
}

function documentRoute(
  path: string,
  id: string,
  summary: string,
  type: string,
  render: (call: Call) => string,
): Route {
  return defineRoute({
    method: 'GET',
    paths: [path],
    id,
    tag,
    summary,
    permission: 'open',
    answers: { 200: { description: summary, type: type.split(';', 1)[0] ?? type } },
    handle: call => {
      const body = render(call)
      sendPage(call, type === HTML ? prefixPageUrls(body, call.app.publicPath) : body, type)
      return null
    },
  })
}

const assetRoute = defineRoute({
  method: 'GET',
  paths: ['/docs/:file'],
  id: 'docsAsset',
  tag,
  summary: 'Scripts and styles of /docs',
  permission: 'open',
  answers: { 200: { description: 'The file.', type: 'application/octet-stream' } },
  handle: async call => {
    const file = call.param('file')
    const type = Object.hasOwn(assets, file) ? assets[file] : undefined
    if (file === 'initializer.js') sendPage(call, docsScript(call.app.publicPath), SCRIPT)
    else if (type === undefined)
      throw new ApiError(404, 'no-such-path', `There is no file ${file.slice(0, 100)} in /docs.`)
    else sendPage(call, await poolTurns.files.run(() => readFile(join(swaggerFolder, file))), type)
    return null
  },
})

function sendPage(call: Call, body: string | Buffer, type: string): void {
  sendText(call, 200, body, type, undefined, call.app.fixedPageHeaders)
}
