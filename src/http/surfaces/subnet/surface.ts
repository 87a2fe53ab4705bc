// The Subnet API under /api, whose released name is "office": subnets, addresses, users and reports.
import { plainIdFormat } from '../../request/ids.js'
import type { Surface } from '../../surface.js'
import { conflictRoutes } from './addresses/conflict-check.js'
import { ipRoutes } from './addresses/ips.js'
import { ipWriteRoutes } from './addresses/ips-writes.js'
import { alertRoutes } from './alerts.js'
import { auditLogRoutes } from './audit-logs.js'
import { authRoutes } from './auth.js'
import { customFieldRoutes } from './custom-fields.js'
import { envelope } from './envelope.js'
import { healthRoutes } from './health.js'
import { officeLimits } from './limits.js'
import { subnetRoutes } from './networks/subnets.js'
import { permanentTokenRoutes } from './permanent-tokens.js'
import { profileRoutes } from './profile.js'
import { reportRoutes } from './reports/reports.js'
import { ErrorBody } from './schemas.js'
import { systemConfigRoutes } from './system-config.js'
import { tagRoutes } from './tags.js'
import { userRoutes } from './users.js'

export const subnetSurface: Surface = {
  name: 'office',
  // Handles every path under /api that is not matched by a longer prefix.
  prefixes: ['/api'],
  tags: [],
  routes: [
    ...ipWriteRoutes,
    ...ipRoutes,
    ...conflictRoutes,
    ...subnetRoutes,
    ...authRoutes,
    ...profileRoutes,
    ...permanentTokenRoutes,
    ...userRoutes,
    ...tagRoutes,
    ...customFieldRoutes,
    ...reportRoutes,
    ...alertRoutes,
    ...auditLogRoutes,
    ...systemConfigRoutes,
    ...healthRoutes,
  ],
  idFormat: plainIdFormat,
  signIn: 'always',
  limits: officeLimits,
  // Messages follow the Accept-Language header.
  localizesMessages: true,
  // This API reports invalid input and these conflicts as 422, not 400, 403 or 409.
  statusOverrides: {
    invalid: 422,
    'user-exists': 422,
    'tag-exists': 422,
    'custom-field-exists': 422,
    'network-exists': 422,
    'subnet-exists': 422,
    'address-taken': 422,
    'address-not-usable': 422,
    'address-outside-network': 422,
    'address-in-child': 422,
    'allocation-ended': 422,
    'reservation-ended': 422,
    'reservation-not-yours': 422,
  },
  errorSchema: ErrorBody,
  givesWhyInHeader: true,
  // Builds the error body.
  envelope,
}
