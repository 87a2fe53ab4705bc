// The API for pools of address blocks, and of route targets and route distinguishers ("RTRD").
import { formatId } from '../../request/ids.js'
import type { Surface } from '../../surface.js'
import { blockRoutes } from './blocks.js'
import { IP_POOLS_DOCS_TAG, IP_POOLS_PATH } from './ip-pool-lookup.js'
import { ipPoolRoutes } from './ip-pools.js'
import { ipReference, rtrdReference } from './reference-tables.js'
import { RTRD_POOLS_DOCS_TAG, RTRD_POOLS_PATH } from './rtrd-pool-lookup.js'
import { rtrdPoolRoutes } from './rtrd-pools.js'
import { rtrdValueRoutes } from './rtrd-values.js'
import { ErrorBody } from './schemas.js'
import { serviceRoutes } from './service.js'

export const poolsSurface: Surface = {
  name: 'pools',
  prefixes: [IP_POOLS_PATH, RTRD_POOLS_PATH, '/health', '/'],
  tags: [
    { name: IP_POOLS_DOCS_TAG, description: ipReference },
    { name: RTRD_POOLS_DOCS_TAG, description: rtrdReference },
  ],
  routes: [
    ...blockRoutes,
    ...rtrdValueRoutes,
    ...ipPoolRoutes,
    ...rtrdPoolRoutes,
    ...serviceRoutes,
  ],
  // This API uses integer pool ids. Network and allocation ids use the format of /api/v1, such as `net-12`.
  idFormat: { ...formatId, pool: (_kind, id) => id },
  signIn: 'as-configured',
  // Messages are always in English.
  localizesMessages: false,
  // No overrides of the default HTTP statuses for refusals.
  statusOverrides: {},
  errorSchema: ErrorBody,
  envelope: error =>
    JSON.stringify({
      detail: error.message,
      reason: error.reason,
      ...error.fields,
      why: error.why ?? undefined,
    }),
}
