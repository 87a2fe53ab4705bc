// Stubs for devices and other objects that inventory clients request but we do not store. Lists are empty and creation
// is refused.
import { Type } from '@sinclair/typebox'
import { ApiError } from '../../answer/api-error.js'
import type { Route } from '../../route.js'
import { rawQueryReader } from './query.js'

const NO_DEVICES_MESSAGE = 'Devices are not kept here; give the address their name as dns_name.'
const NO_GROUPS_MESSAGE = 'Groups are not kept here; tags do the same.'

/** Endpoint names by NetBox app, grouped by the error message that a POST gets. */
const unsupported: { readonly [app: string]: { readonly [reason: string]: readonly string[] } } = {
  dcim: {
    [NO_DEVICES_MESSAGE]: [
      'devices',
      'interfaces',
      'device-roles',
      'device-types',
      'manufacturers',
      'platforms',
      'racks',
      'rack-groups',
    ],
    [NO_GROUPS_MESSAGE]: ['regions', 'site-groups', 'locations'],
  },
  virtualization: { [NO_DEVICES_MESSAGE]: ['virtual-machines', 'clusters', 'interfaces'] },
  ipam: { [NO_DEVICES_MESSAGE]: ['services'] },
  tenancy: { [NO_GROUPS_MESSAGE]: ['tenant-groups'] },
}

const emptyPage = { count: 0, next: null, previous: null, results: [] }
const pageSchema = Type.Object({
  count: Type.Integer(),
  next: Type.Null(),
  previous: Type.Null(),
  results: Type.Array(Type.Object({})),
})

function routesOf(app: string, name: string, reason: string): readonly Route[] {
  const base = {
    paths: [`/api/${app}/${name}/`],
    tag: 'Not kept here',
    // Parses the request in place of the usual schema validation.
    reader: rawQueryReader,
    bodyOptional: true,
  } as const
  const id = `${app}_${name.replaceAll('-', '_')}`
  return [
    {
      ...base,
      method: 'GET',
      id: `${id}_list`,
      summary: 'An empty list',
      permission: 'read',
      reads: true,
      query: Type.Object({ name: Type.Optional(Type.String()) }),
      body: null,
      answers: { 200: { description: 'Always empty.', schema: pageSchema } },
      handle: () => ({ status: 200, body: JSON.stringify(emptyPage) }),
    },
    {
      ...base,
      method: 'POST',
      id: `${id}_create`,
      summary: 'Refused',
      permission: 'read',
      query: null,
      body: Type.Unsafe<unknown>({}),
      answers: {},
      handle: () => {
        throw new ApiError(400, 'invalid', reason)
      },
    },
  ]
}

export const inventoryStubRoutes: readonly Route[] = Object.entries(unsupported).flatMap(
  ([app, lists]) =>
    Object.entries(lists).flatMap(([reason, names]) =>
      names.flatMap(name => routesOf(app, name, reason)),
    ),
)
