// The main API, under /api/v1: its routes, id format and error format.

import { formatId } from '../../request/ids.js'
import type { Surface } from '../../surface.js'
import { accountRoutes } from './access/accounts.js'
import { browserLoginRoutes } from './access/browser-login.js'
import { changeableRoutes } from './access/changeable.js'
import { grantRoutes } from './access/grants.js'
import { providerSignInRoutes } from './access/provider-sign-in.js'
import { sessionRoutes } from './access/session.js'
import { teamRoutes } from './access/teams.js'
import { tokenRoutes } from './access/tokens.js'
import { addressRelationRoutes } from './addresses/address-relations.js'
import { addressTableRoutes } from './addresses/address-table.js'
import { allocationRoutes } from './addresses/allocations.js'
import { holderRoutes } from './addresses/holders.js'
import { otherFamilyRoutes } from './addresses/other-family.js'
import { rangeRoutes } from './addresses/ranges.js'
import { reservationRoutes } from './addresses/reservations.js'
import { alertRoutes } from './alerts/alerts.js'
import { webhookLimits, webhookRoutes } from './alerts/webhooks.js'
import { backupRoutes } from './cluster/backup.js'
import { clockRoutes } from './cluster/clock.js'
import { clusterRoutes } from './cluster/cluster.js'
import { effectsRoutes } from './cluster/effects.js'
import { invitationRoutes } from './cluster/invitations.js'
import { joinRoutes } from './cluster/join.js'
import { votingRoutes } from './cluster/member-voting.js'
import { memberRoutes } from './cluster/members.js'
import { systemRoutes } from './cluster/system.js'
import { customFieldRoutes } from './custom-fields.js'
import { dhcpRoutes } from './dhcp/dhcp.js'
import { dhcpHostRoutes } from './dhcp/dhcp-hosts.js'
import { dhcpResumeRoutes } from './dhcp/dhcp-resume.js'
import { recordSetRoutes } from './dns/record-sets.js'
import { zoneKeyRoutes } from './dns/zone-keys.js'
import { zoneRecordRoutes } from './dns/zone-records.js'
import { zoneRoutes } from './dns/zones.js'
import { exportRoutes } from './exports/exports.js'
import { actionListRoutes } from './history/action-list.js'
import { addressHistoryRoutes } from './history/address-history.js'
import { hostHistoryRoutes } from './history/host-history.js'
import { undoRoutes } from './history/undo.js'
import { watchRoutes } from './history/watch.js'
import { importRoutes } from './imports/imports.js'
import { runSource } from './imports/source-runs.js'
import { deleteSite } from './networks/deletion.js'
import { copyNetworks } from './networks/network-copy.js'
import { networkReshapeRoutes } from './networks/network-reshape.js'
import { networkRoutes } from './networks/networks.js'
import { vrfRoutes } from './networks/vrfs.js'
import { NUMBER_POOLS_DOCS_TAG, numberPoolRoutes } from './pools/number-pools.js'
import { numberRoutes } from './pools/numbers.js'
import { ErrorBody } from './schemas.js'
import { searchRoutes } from './search/search.js'
import { sightingRoutes } from './sightings/sightings.js'
import { renameSite } from './sites/site-rename.js'
import { siteRoutes } from './sites/sites.js'
import { sourceRoutes } from './sources/sources.js'
import { transactionRoutes } from './transactions/transactions.js'

export const mainSurface: Surface = {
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
    runSource,
    ...sourceRoutes,
    ...exportRoutes,
    ...actionListRoutes,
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
    ...recordSetRoutes,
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
  advisesOnRanges: true,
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
