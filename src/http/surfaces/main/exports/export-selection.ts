// The query of an export, and which entries it selects.

import { Type } from '@sinclair/typebox'
import { type EntryKind, entryKinds, type Format } from '../../../../export/index.js'
import {
  type Cidr,
  DEFAULT_VRF_NAME,
  type Family,
  labelKeys,
  parseCidr,
  type Vrf,
} from '../../../../ledger/index.js'
import { exportFormats, isFailure } from '../../../../lib/index.js'
import {
  type ExportSelection,
  findOtherVrf,
  zoneNetworksSeenBy,
  zonesSeenBy,
} from '../../../../service/index.js'
import { hostNameRuleOf } from '../../../access/host-name-rule.js'
import { ApiError, invalidValueError, quoted } from '../../../answer/api-error.js'
import { poolName } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { withSignal } from '../../../call-signal.js'
import { notFound } from '../../../request/ids.js'
import { vrfName } from '../schemas.js'
import { exportFilter, exportFilterParameters } from './export-filter.js'

const DOMAIN_PATTERN = '^[A-Za-z0-9_]([A-Za-z0-9_./-]{0,251}[A-Za-z0-9_])?$'

export const ExportQuery = Type.Object({
  format: Type.Optional(
    Type.String({
      enum: [...exportFormats],
      default: 'csv',
      description:
        '`csv`, `xlsx` and `json` have everything, and can be imported again. `list` has one CIDR a line, for firewalls. The others are files that NetBox, DHCP and name servers read.',
    }),
  ),
  entries: Type.Optional(
    Type.String({
      pattern: `^(${entryKinds.join('|')})(,(${entryKinds.join('|')}))*$`,
      description: `What to export, comma-separated: ${entryKinds.join(', ')}. Default: everything the format supports.`,
      examples: ['network,address'],
    }),
  ),
  network: Type.Optional(
    Type.String({
      maxLength: 64,
      description: 'Only entries within this CIDR. The network need not exist.',
      examples: ['10.0.0.0/8'],
    }),
  ),
  family: Type.Optional(
    Type.Integer({ enum: [4, 6], description: 'Only entries with addresses of this family.' }),
  ),
  vrf: Type.Optional({
    ...vrfName,
    description:
      'Default: all VRFs. A format without VRFs covers `default`, and needs this parameter if its tenant, site or role also occurs in another VRF.',
  }),
  pool: Type.Optional({ ...poolName, description: 'Only this pool and its allocations.' }),
  ...exportFilterParameters,
  domain: Type.Optional(
    Type.String({
      pattern: DOMAIN_PATTERN,
      description:
        'Domain for unqualified host names. A zone file covers only names in this domain.',
      examples: ['example.com'],
    }),
  ),
})
export type Query = (typeof ExportQuery)['static']

type FormatSupport = Pick<Format, 'kinds' | 'isSingleVrf' | 'handsOutAddresses' | 'usesHostMacs'>

/** @throws ApiError 400, 404 */
export function selectionOf(
  call: Call,
  query: Query,
  cidr: Cidr | null,
  format: FormatSupport,
): ExportSelection {
  const { reads } = call.view
  const name = query.vrf ?? (format.isSingleVrf ? DEFAULT_VRF_NAME : undefined)
  const vrf = name === undefined ? null : (reads.vrfNamed(name) ?? notFound('VRF', name))
  const requestedKinds = query.entries?.split(',') as EntryKind[] | undefined
  const unsupported = requestedKinds?.find(kind => !format.kinds.includes(kind))
  if (unsupported !== undefined)
    throw invalidValueError(
      'entries',
      unsupported,
      `this format has only ${format.kinds.join(', ')}`,
    )
  const { pool = null } = query
  return {
    kinds: new Set(requestedKinds ?? format.kinds),
    vrf,
    cidr: withinFamily(cidr, query),
    pool,
    filter: exportFilter(query, reads),
    zones: zonesSeenBy(call.access).map(zone => ({
      ...zone,
      networks: zoneNetworksSeenBy(call.access, zone),
    })),
    servedZone: null,
    handsOutAddresses: format.handsOutAddresses === true,
    ...(format.usesHostMacs && { hostMacRule: hostNameRuleOf(call) }),
  }
}

/**
 * A tenant, site or role means all VRFs, so a format without VRFs must not silently cover only `default`.
 * @throws ApiError 400
 */
export async function requireLabelsInOneVrf(
  call: Call,
  query: Query,
  selection: ExportSelection,
): Promise<void> {
  const isVrfAssumed = query.vrf === undefined && selection.vrf !== null
  if (!isVrfAssumed || labelKeys.every(key => query[key] === undefined)) return
  const other = await withSignal(call, signal => findOtherVrf(call.access, selection, signal))
  if (other !== null) throw vrfNeeded(other)
}

export function vrfNeeded({ name }: Vrf): ApiError {
  const message = `This format covers one VRF, but the filter has matches in ${quoted(name)}. Name that VRF, or ${DEFAULT_VRF_NAME}, with vrf (--vrf).`
  return new ApiError(400, 'invalid', message, { field: 'vrf' })
}

/** A family is the CIDR of all its addresses. @throws ApiError 400 */
function withinFamily(cidr: Cidr | null, { family }: Query): Cidr | null {
  if (family === undefined || family === cidr?.family) return cidr
  if (cidr !== null) throw invalidValueError('family', family, 'it is not that of network')
  return { family: family as Family, first: 0n, prefixLength: 0 }
}

/** @throws ApiError 400 */
export function requireCidr(text: string): Cidr {
  const cidr = parseCidr(text)
  if (isFailure(cidr)) throw invalidValueError('network', text, cidr.reason)
  return cidr
}
