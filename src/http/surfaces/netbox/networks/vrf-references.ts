// The `vrf` field and filters of prefixes and addresses. NetBox represents the default VRF as `null`.

import { Type } from '@sinclair/typebox'
import { DEFAULT_VRF_ID, DEFAULT_VRF_NAME, rdOf, type Vrf } from '../../../../ledger/index.js'
import { canonicalRouteValue, targetsIn } from '../../../../lib/index.js'
import { type Context, urlOf } from '../context.js'
import { WrongValue } from '../errors.js'
import type { Field } from '../fields.js'
import { eachValue, integerText } from '../lists/filter-values.js'
import {
  byNumber,
  byPredicate,
  byText,
  type Filter,
  type FilterTable,
  type ValueParser,
} from '../lists/filters.js'
import type { ListQuery } from '../lists/query.js'

const PATH = 'ipam/vrfs'

export type VrfReference = Pick<Vrf, 'id' | 'name' | 'details'>

/** Clients name the default VRF when they mean none, also those that may not see it. */
const unseenDefault = { id: DEFAULT_VRF_ID, name: DEFAULT_VRF_NAME, details: null }

/**
 * A VRF, given as an id or as an object with an id, name or rd (route distinguisher). An object with none of them,
 * which Terraform sends, means the default VRF.
 */
export const vrfField: Field<VrfReference> = {
  responseSchema: Type.Object({}, { additionalProperties: true, nullable: true }),
  requestSchema: Type.Unsafe<object>({ description: 'An id, an object with a name, or null.' }),
  isRequired: false,
  read: (value, { reads }) => {
    const {
      id = null,
      name = null,
      rd = null,
    } = (typeof value === 'object' ? (value ?? {}) : { id: value }) as {
      readonly id?: unknown
      readonly name?: unknown
      readonly rd?: unknown
    }
    if (id === null && name === null && rd) {
      const found = reads.vrfs().find(vrf => rdOf(vrf) === rd)
      if (found !== undefined) return found
      throw new WrongValue(`Related object not found using rd ${JSON.stringify(rd)}.`)
    }
    const wantedId = id ?? (name === null ? DEFAULT_VRF_ID : null)
    const found = wantedId === null ? reads.vrfNamed(String(name)) : reads.vrf(Number(wantedId))
    if (found !== null) return found
    if (id === null && name === null) return unseenDefault
    throw new WrongValue(
      `Related object not found using ${wantedId === null ? 'name' : 'id'} ${wantedId ?? name}.`,
    )
  },
}

/** The VRF as a nested object in responses; null for the default VRF. */
export function presentVrf(id: number, context: Context): object | null {
  const vrf = id === DEFAULT_VRF_ID ? null : context.reads.vrf(id)
  if (vrf === null) return null
  const { name, description } = vrf
  const url = urlOf(context, PATH, id)
  const rd = rdOf(vrf)
  return { id, url, display: displayOf(vrf), name, rd, description: description ?? '' }
}

export function displayOf(vrf: Vrf): string {
  const rd = rdOf(vrf)
  return rd === null ? vrf.name : `${vrf.name} (${rd})`
}

/** The VRF's name for error messages. */
export function vrfText(id: number, { reads }: Context): string {
  const vrf = id === DEFAULT_VRF_ID ? null : reads.vrf(id)
  return vrf === null ? 'global table' : `VRF ${displayOf(vrf)}`
}

/** A VRF's name is a likely mistake for its route distinguisher, and the negated filter would then match everything. */
export const rdParser: ValueParser = eachValue((text, { reads }) => {
  const isName = reads.vrfNamed(text) !== null && !reads.vrfs().some(vrf => rdOf(vrf) === text)
  if (!isName) return text
  throw new WrongValue(
    'This filter takes a route distinguisher, not a name; filter by the id instead.',
  )
})

export const vrfFilters: FilterTable<{ readonly vrfId: number }> = {
  /** A write accepts the id of the default VRF, so a filter finds the written object by that id too. */
  vrf_id: {
    ...byNumber(({ vrfId }) => (vrfId === DEFAULT_VRF_ID ? null : vrfId)),
    nullAlias: String(DEFAULT_VRF_ID),
  },
  /** As in NetBox, `vrf=` filters by route distinguisher. */
  vrf: {
    ...byText(({ vrfId }, { reads }) => {
      const vrf = reads.vrf(vrfId)
      return vrf === null ? null : rdOf(vrf)
    }),
    parse: rdParser,
  },
  present_in_vrf_id: presentIn(id => ({ id: integerText(id) })),
  present_in_vrf: presentIn(rd => ({ rd })),
}

/** The names of the VRF's route targets. */
export function targetNamesOf(
  { details }: VrfReference,
  direction: 'import' | 'export',
): readonly string[] {
  return targetsIn(details?.customFields, direction).map(canonicalRouteValue)
}

/** What is in a VRF, or in one that exports a route target that it imports. */
function presentIn(referenceOf: (wanted: string) => object): Filter<{ readonly vrfId: number }> {
  return byPredicate((wanted, context) => {
    const vrf = vrfField.read(referenceOf(wanted), context)
    const exporters = targetNamesOf(vrf, 'import').flatMap(name =>
      context.reads.plan
        .vrfsUsing('rt', name)
        .filter(other => targetNamesOf(other, 'export').includes(name)),
    )
    const ids = new Set([vrf, ...exporters].map(({ id }) => id))
    return ({ vrfId }) => ids.has(vrfId)
  })
}

/** The ids of the VRFs to search, ascending. */
export function requestedVrfIds(
  { reads }: Context,
  filters: ListQuery['filters'],
): readonly number[] {
  const requested = filters.get('vrf_id')
  const ids =
    requested?.map(id => (id === 'null' ? DEFAULT_VRF_ID : Number(id))).filter(Number.isInteger) ??
    reads.vrfs().map(({ id }) => id)
  return [...new Set(ids)].sort((left, right) => left - right)
}
