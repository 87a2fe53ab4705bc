// Keeps Ansible's inventory plugin from losing a filter, which would let a playbook reach excluded hosts.
import { type TProperties, Type } from '@sinclair/typebox'
import { slugOf } from '../../../../lib/index.js'
import type { Call } from '../../../call.js'
import { filtersOf } from '../common-fields.js'
import { invalidBody } from '../errors.js'
import { splitSuffix, suffixesOf } from '../lists/filters.js'
import type { ListQuery } from '../lists/query.js'
import { hostKind } from './hosts.js'

/** Ansible's modules and its lookup plugin use pynetbox, which identifies itself differently. */
const PLUGIN_USER_AGENT = /^ansible \S+ Python \S+$/
/** How Python prints a missing value, or a YAML list of strings or numbers. */
const PYTHON_NON_SCALAR = /^(None|\[(['"].*|[\d, ]*)\])$/s
const NEGATED_SLUG_FILTER = /^(tag|site|tenant|role)__n$/
/** Plausible filters that the list refuses. */
const REFUSED_FILTERS = [
  'tags',
  'sites',
  'tenants',
  'device_role',
  'device_roles',
  'network',
  'prefix',
  'vrf_id',
  'dns_name',
]

export function isInventoryPlugin(call: Call): boolean {
  return PLUGIN_USER_AGENT.test(call.header('user-agent') ?? '')
}

/**
 * The plugin drops each filter that the schema does not declare, and continues. Some unsupported filters are therefore
 * declared too, so that the plugin sends them and gets an error.
 */
export function declaredHostFilters(): TProperties {
  const accepted = Type.Optional(Type.String())
  const refused = Type.Optional(Type.String({ description: 'Not supported: refused with 400.' }))
  const declared: TProperties = {}
  for (const [name, filter] of Object.entries(filtersOf(hostKind))) {
    const suffixes = suffixesOf(filter)
    declared[name] = accepted
    for (const suffix of suffixes) declared[`${name}__${suffix}`] = accepted
    if (suffixes.includes('ic'))
      for (const suffix of ['regex', 'iregex']) declared[`${name}__${suffix}`] = refused
  }
  for (const name of REFUSED_FILTERS.flatMap(name => [name, `${name}__n`])) declared[name] = refused
  return declared
}

/** Reads the values as they were meant in YAML. @throws ApiError 400 for a filter that would have no effect */
export function pluginFilters({ filters }: ListQuery): ListQuery['filters'] {
  return new Map(
    Array.from(filters, ([parameter, values]) => [
      parameter,
      values.flatMap(value => meaningsOf(parameter, value)),
    ]),
  )
}

function meaningsOf(parameter: string, value: string): readonly string[] {
  const [name = '', suffix] = splitSuffix(parameter)
  const refusal = (message: string) => invalidBody({ [parameter]: [message] })
  if (PYTHON_NON_SCALAR.test(value))
    throw refusal('Give exactly one value. For several values, repeat the filter.')
  if (suffix !== '' && ['owner', 'location'].includes(name))
    throw refusal(`A host's ${name} is a custom field: use cf_${parameter}.`)
  return NEGATED_SLUG_FILTER.test(parameter) ? [value, slugOf(value)] : [value]
}
