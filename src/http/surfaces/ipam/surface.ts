// The API under /ipam: countries, regions (10.X.Y.0/24 networks) and hosts, with their reservations, shares (public
// links) and webhooks.
import type { Surface } from '../../surface.js'
import { bulkRoutes } from './bulk.js'
import { countryRoutes } from './countries.js'
import { ErrorBody, envelope } from './envelope.js'
import { hostRoutes } from './hosts.js'
import { ipamIdFormat } from './id-format.js'
import { interpretRoutes } from './interpret.js'
import { ipamLimits } from './limits.js'
import { notificationRoutes } from './notifications.js'
import { preferenceRoutes } from './preferences.js'
import { quotaRoutes } from './quotas.js'
import { regionRoutes } from './regions.js'
import { reservationRoutes } from './reservations.js'
import { ruleRoutes } from './rules.js'
import { filterRoutes } from './saved-filters.js'
import { searchRoutes } from './search.js'
import { shareRoutes } from './shares.js'
import { statisticsRoutes } from './statistics.js'
import { webhookRoutes } from './webhooks.js'

export const ipamSurface: Surface = {
  name: 'ipam',
  prefixes: ['/ipam', '/api/v1/ipam'],
  tags: [],
  // Fixed paths before patterns that match them too: /notifications/unread, /regions/preview-next.
  routes: [
    ...hostRoutes,
    ...regionRoutes,
    ...reservationRoutes,
    ...searchRoutes,
    ...statisticsRoutes,
    ...countryRoutes,
    ...interpretRoutes,
    ...shareRoutes,
    ...filterRoutes,
    ...preferenceRoutes,
    ...ruleRoutes,
    ...notificationRoutes,
    ...webhookRoutes,
    ...bulkRoutes,
    ...quotaRoutes,
  ],
  idFormat: ipamIdFormat,
  signIn: 'always',
  limits: ipamLimits,
  // Messages are always in English.
  localizesMessages: false,
  // In this API the error arises only when a reservation is turned into an allocation, so it is 409 rather than 404.
  statusOverrides: { 'address-in-no-network': 409 },
  errorSchema: ErrorBody,
  givesWhyInHeader: true,
  envelope,
}
