// POST /api/v1/networks/copy: plans the copy of networks as an import.
import { type Static, Type } from '@sinclair/typebox'
import { DEFAULT_VRF_NAME } from '../../../../ledger/index.js'
import {
  planCopy,
  planOfEarlierTry,
  resolvePairs,
  type StoredPlan,
} from '../../../../service/index.js'
import { ApiError } from '../../../answer/api-error.js'
import { noExtraFields, singleLineOptions } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { whenClientGone } from '../../../call-signal.js'
import { notFound } from '../../../request/ids.js'
import { idempotencyOf } from '../../../request/request-headers.js'
import { defineRoute } from '../../../route.js'
import { answerPlanned, uploaderOf } from '../imports/imports.js'
import { Import } from '../imports/imports-schemas.js'
import { ErrorBody, vrfName } from '../schemas.js'
import { storedValue } from './network-labels.js'

const PAIRS_MAX = 32
/** It also names a pool and a layer-2 domain. */
export const SITE_CHARACTERS_MAX = 64

const cidr = (description: string) => Type.String({ minLength: 1, maxLength: 64, description })

const NetworkCopy = Type.Object(
  {
    pairs: Type.Array(
      Type.Object(
        {
          from: cidr('The CIDR of a network.'),
          to: Type.Optional(cidr('An empty CIDR of the same length.')),
          parent: Type.Optional(
            cidr('In place of `to`: the CIDR of a network, whose next free block is taken.'),
          ),
        },
        noExtraFields,
      ),
      { minItems: 1, maxItems: PAIRS_MAX },
    ),
    site: Type.Optional(
      Type.String({
        ...singleLineOptions(1, SITE_CHARACTERS_MAX),
        description:
          "The copies' site. Their VLANs go into a new pool and layer-2 domain of that name. Without it, they have no VLAN.",
      }),
    ),
    vrf: Type.Optional(vrfName),
  },
  { title: 'NetworkCopy', ...noExtraFields },
)

export const copyNetworks = defineRoute({
  method: 'POST',
  paths: ['/api/v1/networks/copy'],
  id: 'copyNetworks',
  tag: 'Networks',
  summary: 'Preview the copy of networks to other addresses',
  description:
    'Answers with an import, which is applied and undone like any other. It brings inner networks, gateways, ranges, reservations, pools, VLANs, tags, custom fields, and DHCP scopes, which are switched off. Its notes say what stays behind.',
  permission: 'update',
  scoped: true,
  body: NetworkCopy,
  example: { pairs: [{ from: '10.0.0.0/24', to: '10.77.0.0/24' }] },
  answers: {
    201: { description: 'What the copy would do.', schema: Import },
    404: { description: 'A source or parent is no network.', schema: ErrorBody },
    409: { description: 'A target is not empty.', schema: ErrorBody },
    422: { description: 'The sources have too much for one import.', schema: ErrorBody },
    507: { description: 'A member is short of disk space.', schema: ErrorBody },
  },
  handle: (call, { body }) => answerPlanned(call, () => plan(call, body)),
})

async function plan(call: Call, body: Static<typeof NetworkCopy>): Promise<StoredPlan> {
  const { access } = call
  const key = idempotencyOf(call, access.idempotencyScope, body)
  const { reads } = await call.awaitLinearizableRead()
  // The earlier try may have been applied, and its targets would no longer be empty.
  const earlier = key && planOfEarlierTry(access, key)
  if (earlier) return earlier
  if (body.site !== undefined && access.rights?.permits('update') === false)
    throw new ApiError(
      403,
      'not-permitted',
      'A new site gets a VLAN pool, which no grant allows; copy without a site, or ask a manager.',
    )
  const { vrf: name = DEFAULT_VRF_NAME } = body
  const vrf = reads.vrfNamed(name) ?? notFound('VRF', name)
  const pairs = resolvePairs(access, vrf, body.pairs, cidr => notFound('Network', cidr))
  const site = body.site === undefined ? null : storedValue('site', body.site, reads)
  return planCopy(uploaderOf(call), { vrf, pairs, site }, key, whenClientGone(call))
}
