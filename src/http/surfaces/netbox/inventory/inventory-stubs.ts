// Stubs for devices and other objects that inventory clients request but we do not store. Lists are empty and creation
// is refused.
import { Type } from '@sinclair/typebox'
import { ApiError } from '../../../answer/api-error.js'
import type { Route } from '../../../route.js'
import { rawQueryReader } from '../lists/query.js'

const NO_DEVICES_MESSAGE = 'Devices are not kept here; give the address their name as dns_name.'
export const NO_GROUPS_MESSAGE = 'Groups are not kept here; tags do the same.'
export const NO_CHOICE_SETS_MESSAGE =
  'Choice sets are not kept here; give the field its own choices.'
const NOT_KEPT_MESSAGE =
  'These objects are not kept here; tags and custom fields can stand for them.'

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
  ipam: {
    [NO_DEVICES_MESSAGE]: [
      'services',
      'service-templates',
      'fhrp-groups',
      'fhrp-group-assignments',
    ],
    [NOT_KEPT_MESSAGE]: ['vlan-translation-policies', 'vlan-translation-rules'],
  },
  extras: { [NO_CHOICE_SETS_MESSAGE]: ['custom-field-choice-sets'] },
  tenancy: { [NO_GROUPS_MESSAGE]: ['tenant-groups'], [NOT_KEPT_MESSAGE]: ['contacts'] },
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
  const refused = {
    ...base,
    summary: 'Refused',
    permission: 'read',
    query: null,
    answers: {},
    handle: () => {
      throw new ApiError(400, 'invalid', reason)
    },
  } as const
  return [
    {
      ...base,
      method: 'GET',
      id: `${id}_list`,
      summary: 'An empty list',
      permission: 'read',
      reads: 'in-handler',
      query: Type.Object({ name: Type.Optional(Type.String()) }),
      body: null,
      answers: { 200: { description: 'Always empty.', schema: pageSchema } },
      handle: () => ({ status: 200, body: JSON.stringify(emptyPage) }),
    },
    { ...refused, method: 'POST', id: `${id}_create`, body: Type.Unsafe<unknown>({}) },
    // Ansible asks for the choices before it creates an object.
    { ...refused, method: 'OPTIONS', id: `${id}_options`, body: null },
  ]
}

export const inventoryStubRoutes: readonly Route[] = Object.entries(unsupported).flatMap(
  ([app, lists]) =>
    Object.entries(lists).flatMap(([reason, names]) =>
      names.flatMap(name => routesOf(app, name, reason)),
    ),
)
