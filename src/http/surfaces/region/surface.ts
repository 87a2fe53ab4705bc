// The API under /ipam: countries, regions (10.X.Y.0/24 networks) and hosts, with their reservations, shares (public
// links) and webhooks.
import type { Surface } from '../../surface.js'
import { bulkRoutes } from './bulk.js'
import { ErrorBody, envelope } from './envelope.js'
import { hostRoutes } from './hosts/hosts.js'
import { ipamIdFormat } from './id-format.js'
import { interpretRoutes } from './interpret.js'
import { ipamLimits } from './limits.js'
import { notificationRoutes } from './personal/notifications.js'
import { preferenceRoutes } from './personal/preferences.js'
import { quotaRoutes } from './personal/quotas.js'
import { ruleRoutes } from './personal/rules.js'
import { filterRoutes } from './personal/saved-filters.js'
import { shareRoutes } from './personal/shares.js'
import { countryRoutes } from './regions/countries.js'
import { regionRoutes } from './regions/regions.js'
import { reservationRoutes } from './reservations/reservations.js'
import { searchRoutes } from './search/search.js'
import { statisticsRoutes } from './statistics/statistics.js'
import { webhookRoutes } from './webhooks.js'

export const regionSurface: Surface = {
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
