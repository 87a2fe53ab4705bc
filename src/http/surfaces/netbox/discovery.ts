// Discovery endpoints: the API root, the version status and the OpenAPI document.
import { Type } from '@sinclair/typebox'
import type { Call } from '../../call.js'
import { openApiDocument } from '../../operations/openapi.js'
import type { Route } from '../../route.js'
import type { Surface } from '../../surface.js'
import { contextOf } from './context.js'
import { rawQueryReader } from './lists/query.js'

const apiDescription =
  "Existing NetBox clients work unchanged: give them this server's address and one of its tokens."

/** The NetBox version whose API we imitate. Clients check it to decide which features to use. */
const NETBOX_VERSION = '4.6.5'
/** Major and minor version, for the API-Version header. */
export const API_VERSION = '4.6'

const sections = [
  'core',
  'dcim',
  'extras',
  'ipam',
  'plugins',
  'status',
  'tenancy',
  'users',
  'virtualization',
]

const anyObject = Type.Object({}, { additionalProperties: true })
const base = {
  method: 'GET',
  tag: 'Start',
  // Parses the request in place of the usual schema validation.
  reader: rawQueryReader,
  query: null,
  body: null,
  bodyOptional: false,
} as const

const root: Route = {
  ...base,
  paths: ['/api/'],
  id: 'api_root',
  summary: 'List the parts of this API',
  permission: 'open',
  answers: { 200: { description: 'Their URLs.', schema: anyObject } },
  handle: call => {
    const { api } = contextOf(call)
    const links = Object.fromEntries(sections.map(part => [part, `${api}/${part}/`]))
    return { status: 200, body: JSON.stringify(links) }
  },
}

const status: Route = {
  ...base,
  paths: ['/api/status/'],
  id: 'status_retrieve',
  summary: "Read the NetBox API version and this server's version",
  permission: 'open',
  answers: { 200: { description: 'Versions.', schema: anyObject } },
  handle: ({ app }) => {
    const version = `${NETBOX_VERSION}-ipam-${app.version}`
    const body = {
      'netbox-version': version,
      'netbox-full-version': version,
      'django-version': '',
      'python-version': '',
      hostname: `node-${app.cluster.nodeId}`,
      installed_apps: {},
      plugins: {},
      'rq-workers-running': 1,
    }
    return { status: 200, body: JSON.stringify(body) }
  },
}

/** @param surface returns this API's definition; a function, because that definition includes these routes */
export function discoveryRoutes(surface: () => Surface): readonly Route[] {
  // It depends on the server's options.
  const documents = new WeakMap<Call['app'], string>()
  const schema: Route = {
    ...base,
    paths: ['/api/schema/'],
    id: 'schema_retrieve',
    summary: 'The OpenAPI document of these endpoints',
    permission: 'open',
    answers: { 200: { description: 'OpenAPI 3.1.', type: 'application/json' } },
    handle: call => {
      const body = documents.get(call.app) ?? JSON.stringify(describe(call, surface()))
      documents.set(call.app, body)
      return { status: 200, body }
    },
  }
  // `/api/users` belongs to another API.
  const apps = sections.filter(part => part !== 'status' && part !== 'users')
  return [root, ...apps.map(app => appRoot(app, surface)), status, schema]
}

function appRoot(app: string, surface: () => Surface): Route {
  return {
    ...root,
    paths: [`/api/${app}/`],
    id: `${app}_root`,
    summary: `List the endpoints of ${app}`,
    handle: call => {
      const { api } = contextOf(call)
      const links = surface().routes.flatMap(({ paths: [path = ''] }) => {
        const [, part, name] = /^\/api\/(\w+)\/([^:]+)\/$/.exec(path) ?? []
        return part === app ? [[name, `${api}/${app}/${name}/`]] : []
      })
      return { status: 200, body: JSON.stringify(Object.fromEntries(links)) }
    },
  }
}

function describe({ app }: Call, surface: Surface) {
  const groups = ['Start', 'VRFs', 'Prefixes', 'IP addresses']
  const info = { title: "NetBox's API", version: app.version, description: apiDescription, groups }
  return openApiDocument([surface], info, app.options, (_kind, id) => String(id))
}
