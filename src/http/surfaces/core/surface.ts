// The main API, under /api/v1: its routes, id format and error format.

import { formatId } from '../../request/ids.js'
import type { Surface } from '../../surface.js'
import { accountRoutes } from './accounts.js'
import { addressHistoryRoutes } from './address-history.js'
import { addressRelationRoutes } from './address-relations.js'
import { addressTableRoutes } from './address-table.js'
import { alertRoutes } from './alerts.js'
import { allocationRoutes } from './allocations.js'
import { backupRoutes } from './backup.js'
import { browserLoginRoutes } from './browser-login.js'
import { changeableRoutes } from './changeable.js'
import { clockRoutes } from './clock.js'
import { clusterRoutes } from './cluster.js'
import { customFieldRoutes } from './custom-fields.js'
import { deleteSite } from './deletion.js'
import { dhcpRoutes } from './dhcp.js'
import { dhcpHostRoutes } from './dhcp-hosts.js'
import { dhcpResumeRoutes } from './dhcp-resume.js'
import { effectsRoutes } from './effects.js'
import { exportRoutes } from './exports.js'
import { grantRoutes } from './grants.js'
import { holderRoutes } from './holders.js'
import { hostHistoryRoutes } from './host-history.js'
import { importRoutes } from './imports.js'
import { invitationRoutes } from './invitations.js'
import { joinRoutes } from './join.js'
import { votingRoutes } from './member-voting.js'
import { memberRoutes } from './members.js'
import { copyNetworks } from './network-copy.js'
import { networkReshapeRoutes } from './network-reshape.js'
import { networkRoutes } from './networks.js'
import { NUMBER_POOLS_DOCS_TAG, numberPoolRoutes } from './number-pools.js'
import { numberRoutes } from './numbers.js'
import { otherFamilyRoutes } from './other-family.js'
import { providerSignInRoutes } from './provider-sign-in.js'
import { rangeRoutes } from './ranges.js'
import { reservationRoutes } from './reservations.js'
import { ErrorBody } from './schemas.js'
import { searchRoutes } from './search.js'
import { sessionRoutes } from './session.js'
import { sightingRoutes } from './sightings.js'
import { renameSite } from './site-rename.js'
import { siteRoutes } from './sites.js'
import { systemRoutes } from './system.js'
import { teamRoutes } from './teams.js'
import { tokenRoutes } from './tokens.js'
import { transactionRoutes } from './transactions.js'
import { undoRoutes } from './undo.js'
import { vrfRoutes } from './vrfs.js'
import { watchRoutes } from './watch.js'
import { webhookLimits, webhookRoutes } from './webhooks.js'
import { zoneKeyRoutes } from './zone-keys.js'
import { zoneRecordRoutes } from './zone-records.js'
import { zoneRoutes } from './zones.js'

export const coreSurface: Surface = {
  name: 'core',
  prefixes: ['/api/v1', '/cluster'],
  tags: [
    {
      name: NUMBER_POOLS_DOCS_TAG,
      description:
        'Pools for all kinds of numbers. The rt and rd pools also appear at /api/v1/rtrd-pools, with the same `name`, `format_type`, `admin_value`, `range_start`, `range_end`, `value` and `allocated_to`; `kind` is called `pool_type` there. A number is unique across all pools with the same kind, format_type and admin_value.',
    },
  ],
  routes: [
    ...allocationRoutes,
    ...addressHistoryRoutes,
    ...addressRelationRoutes,
    ...otherFamilyRoutes,
    ...hostHistoryRoutes,
    ...addressTableRoutes,
    ...reservationRoutes,
    ...networkRoutes,
    copyNetworks,
    ...siteRoutes,
    renameSite,
    deleteSite,
    ...networkReshapeRoutes,
    ...rangeRoutes,
    ...numberRoutes,
    ...numberPoolRoutes,
    ...holderRoutes,
    ...transactionRoutes,
    ...importRoutes,
    ...exportRoutes,
    ...undoRoutes,
    ...systemRoutes,
    ...searchRoutes,
    ...changeableRoutes,
    ...customFieldRoutes,
    ...sessionRoutes,
    ...teamRoutes,
    ...grantRoutes,
    ...tokenRoutes,
    ...accountRoutes,
    ...browserLoginRoutes,
    ...providerSignInRoutes,
    ...backupRoutes,
    ...effectsRoutes,
    ...clusterRoutes,
    ...clockRoutes,
    ...memberRoutes,
    ...votingRoutes,
    ...invitationRoutes,
    ...joinRoutes,
    ...vrfRoutes,
    ...zoneRoutes,
    ...zoneRecordRoutes,
    ...zoneKeyRoutes,
    ...dhcpRoutes,
    ...dhcpHostRoutes,
    ...dhcpResumeRoutes,
    ...sightingRoutes,
    ...watchRoutes,
    ...webhookRoutes,
    ...alertRoutes,
  ],
  limits: webhookLimits,
  idFormat: formatId,
  givesWarnings: true,
  // The option `auth.core` decides whether callers must sign in.
  signIn: 'as-configured',
  // Messages are always in English, and refusals have their default HTTP statuses.
  localizesMessages: false,
  statusOverrides: {},
  errorSchema: ErrorBody,
  envelope: error =>
    JSON.stringify({
      error: error.message,
      code: error.status,
      reason: error.reason,
      ...error.fields,
      why: error.why ?? undefined,
    }),
}
