// /api/ipam/vrfs/. The default VRF is not listed, and other objects show it as `null`.

import { DEFAULT_VRF_ID, rdOf, type Vrf } from '../../../../ledger/index.js'
import { storedFieldsOf } from '../../../../lib/index.js'
import { expectVrf } from '../../../commands/submit.js'
import type { Context } from '../context.js'
import { changedDetails, userDetails } from '../details.js'
import { WrongFields } from '../errors.js'
import { flag, text, textOrNull } from '../fields.js'
import { byFlag, byNumber, byText, type FilterTable } from '../lists/filters.js'
import { defineKind, type InputOf } from '../object-kind.js'
import { objectRoutes } from '../object-routes.js'
import { presentRouteTargets, routeTargetsField, targetsNamed, targetText } from '../pools/asns.js'
import { presentReference, referenceField, referenceFilters } from '../tag-references.js'
import { countAddresses, countPrefixes } from './vrf-counts.js'
import { displayOf, targetNamesOf } from './vrf-references.js'

const NAME_CHARACTERS_MAX = 100
const RD_CHARACTERS_MAX = 21

const storedFields = storedFieldsOf.vrf

const fields = {
  name: text(NAME_CHARACTERS_MAX, true),
  rd: textOrNull(RD_CHARACTERS_MAX),
  tenant: referenceField('tenant'),
  enforce_unique: flag(),
  import_targets: routeTargetsField,
  export_targets: routeTargetsField,
}

type Input = InputOf<typeof fields>

const rdTakenErrors = { rd: ['VRF with this route distinguisher already exists.'] }

const tagsOf = ({ details }: Vrf) => details?.tags ?? []

function targetFilters(direction: 'import' | 'export'): FilterTable<Vrf> {
  const targetsOf = (vrf: Vrf, context: Context) =>
    targetsNamed(targetNamesOf(vrf, direction), context)
  return {
    [`${direction}_target`]: byText((vrf, context) => targetsOf(vrf, context).map(targetText)),
    [`${direction}_target_id`]: byNumber((vrf, context) =>
      targetsOf(vrf, context).map(({ id }) => id),
    ),
  }
}

export const vrfKind = defineKind({
  path: 'ipam/vrfs',
  noun: 'VRF',
  nouns: 'VRFs',
  fields,
  customFieldsOf: 'vrf',
  unique: ['name', 'rd'],
  // The fields of NetBox's brief form, besides id, url, display and description.
  brief: ['name', 'rd', 'prefix_count'],
  filters: {
    name: byText(({ name }: Vrf) => name),
    rd: byText(rdOf),
    enforce_unique: byFlag(() => true),
    ...targetFilters('import'),
    ...targetFilters('export'),
    ...referenceFilters<Vrf>(['tenant'], tagsOf),
  },
  find: (id, { reads }) => (id === DEFAULT_VRF_ID ? null : reads.vrf(id)),
  defaultSortKey: ({ name }) => name,
  all: ({ reads }) => reads.vrfs().filter(({ id }) => id !== DEFAULT_VRF_ID),
  // `common` gives the fields that all NetBox objects have; `show` gives those specific to VRFs.
  common: (vrf, { reads }) => ({
    display: displayOf(vrf),
    description: vrf.description,
    ...userDetails(vrf.details, storedFields),
    createdMs: vrf.createdMs,
    updatedMs: () => reads.revisionTimeMs(vrf.revision) ?? vrf.createdMs,
  }),
  show: (vrf, context) => ({
    name: vrf.name,
    rd: rdOf(vrf),
    tenant: presentReference('tenant', tagsOf(vrf), context),
    enforce_unique: true,
    import_targets: presentRouteTargets(targetNamesOf(vrf, 'import'), context),
    export_targets: presentRouteTargets(targetNamesOf(vrf, 'export'), context),
  }),
  slicedCounts: { ipaddress_count: countAddresses, prefix_count: countPrefixes },
  create: input => {
    const { name = '', description } = validated(input)
    const details = changedDetails(null, input, storedFields)
    return { type: 'vrf.create', name, description: description || null, details }
  },
  update: ({ id, revision: ifRevision, details }, input) => {
    const { name, description } = validated(input)
    const set = {
      ...(name === undefined ? {} : { name }),
      ...(description === undefined ? {} : { description: description || null }),
      ...changedDetails(details, input, storedFields),
    }
    return [{ type: 'vrf.update', id, ifRevision, set }]
  },
  remove: (id, ifRevision) => ({ type: 'vrf.delete', id, ifRevision }),
  fromResult: expectVrf,
  refusalErrors: ({ code }) => {
    if (code === 'vrf-exists')
      return {
        name: ['VRF with this name already exists.', 'Names are unique here, even across tenants.'],
      }
    return code === 'rd-exists' ? rdTakenErrors : null
  },
})

/** Checks the rules that only NetBox has. @throws WrongFields */
function validated(input: Input): Input {
  if (input.enforce_unique === false)
    throw new WrongFields({ enforce_unique: ['Addresses are unique in every VRF here.'] })
  return input
}

const exampleBody = { name: 'Mgmt', description: 'Management' }
export const vrfRoutes = () => objectRoutes(vrfKind, exampleBody)
