// Dispatches each command to its rule. An unknown command throws, since this node must not skip what others apply.

import { COMMAND_VERSION } from '../command-versions.js'
import type { Command } from '../commands.js'
import { setRowAside, stopImport, stopJob } from '../failures/rules.js'
import { reviewAccess } from './access-review.js'
import { markMailed, reviewAlerts } from './alerts.js'
import { createAllocation } from './allocation-creation.js'
import { releaseAllocation, renewAllocation, updateAllocation } from './allocations.js'
import { allocateBlock, releaseBlock } from './blocks.js'
import { decideBulk } from './bulk.js'
import { endDowntimeGrace, setClock, shiftExpiryBatch } from './clock.js'
import { decideGenesis, switchEffects } from './cluster.js'
import type { CommandContext } from './command-context.js'
import { createComment } from './comments.js'
import { createCountry, deleteCountry, updateCountry } from './countries.js'
import { createCustomField, deleteCustomField, updateCustomField } from './custom-fields.js'
import type { Decision } from './decision.js'
import { recordDeliveries } from './deliveries.js'
import { endLease, giveLease } from './dhcp-leases.js'
import { giveUpPromise, promiseAddress } from './dhcp-promises.js'
import { resumeDhcp } from './dhcp-resume.js'
import { setDhcp, switchDhcpOff } from './dhcp-scopes.js'
import { recordWires } from './dhcp-wires.js'
import { createRecord, deleteRecord } from './dns-records.js'
import { decideExpire } from './expiry.js'
import { createFilter, deleteFilter } from './filters.js'
import { createGrant, deleteGrant } from './grants.js'
import { keepHolders, releaseHolder } from './holder-release.js'
import { createHosts, updateHost } from './hosts.js'
import { advanceImport } from './import-advance.js'
import { applyImport, createImport, deleteImport, fillImport, undoImport } from './imports.js'
import { advanceJob, applyTags, createTagJob } from './jobs.js'
import { recordLogin, recordLoginFailure } from './logins.js'
import { addMember, forgetMember, keepMember, removeMember, updateMember } from './members.js'
import { repairAllocations } from './misplaced.js'
import { createNetwork } from './network-creation.js'
import { mergeNetworks, moveNetwork, resizeNetwork, splitNetwork } from './network-reshaping.js'
import { deleteNetwork, updateNetwork } from './networks.js'
import { createRule, deleteRule, updateRule } from './notification-rules.js'
import { deleteNotification, setNotificationRead } from './notifications.js'
import { createNumberPool, deleteNumberPool, updateNumberPool } from './number-pools.js'
import { allocateNumber, releaseNumber, updateNumber } from './numbers.js'
import { tidyPersonal } from './personal-cleanup.js'
import { createPool, deletePool, updatePool } from './pools.js'
import { mergePreferences } from './preferences.js'
import { linkUser, signInByProvider } from './providers.js'
import { decidePrune } from './prune.js'
import { createRange, deleteRange, openRun, updateRange } from './ranges.js'
import { retireRegion } from './region-retirement.js'
import { createRegion, updateRegion } from './regions.js'
import { convertReservation } from './reservation-conversion.js'
import {
  addReservation,
  cancelReservation,
  createReservation,
  dismissReservation,
  dropReservation,
  placeReservation,
  updateReservation,
} from './reservations.js'
import { restoreAllocation } from './restoring.js'
import { reviewRules } from './rule-review.js'
import { sealSecret } from './sealing.js'
import { updateSettings } from './settings.js'
import { createShare, recordShareViews, revokeShare } from './shares.js'
import { forgetSightings, recordSightings, sweepSightings } from './sightings.js'
import { createSubnet, updateSubnet } from './subnets.js'
import { decideSweep } from './sweep.js'
import { createTag, deleteTag, updateTag } from './tag-catalogue.js'
import { createTeam, deleteTeam, updateTeam } from './teams.js'
import {
  createApiToken,
  revokeAccessToken,
  revokeApiToken,
  rotateSigningKey,
  tidyIdentity,
} from './tokens.js'
import { decideTransaction } from './transactions.js'
import { bootstrapUser, createServiceAccount, createUser, deleteUser, updateUser } from './users.js'
import { createVrf, deleteVrf, updateVrf } from './vrfs.js'
import { createWebhook, deleteWebhook, updateWebhook } from './webhooks.js'
import { createZone, deleteZone, updateZone } from './zones.js'

type Rules = {
  readonly [Type in Command['type']]: (
    context: CommandContext,
    command: Extract<Command, { type: Type }>,
  ) => Decision
}

const rules: Rules = {
  genesis: decideGenesis,
  'effects.switch': switchEffects,
  'clock.set': setClock,
  // Shifts expiry times after the cluster's time was corrected.
  'clock.move': shiftExpiryBatch,
  // Expires or extends the leases that ran out while the cluster was down.
  'clock.settle': endDowntimeGrace,
  'member.add': addMember,
  'member.update': updateMember,
  'member.remove': removeMember,
  // Cancels a pending removal.
  'member.keep': keepMember,
  'member.forget': forgetMember,
  'vrf.create': createVrf,
  'vrf.update': updateVrf,
  'vrf.delete': deleteVrf,
  'network.create': createNetwork,
  'network.update': updateNetwork,
  'network.delete': deleteNetwork,
  'network.resize': resizeNetwork,
  'network.split': splitNetwork,
  'network.merge': mergeNetworks,
  'network.move': moveNetwork,
  'subnet.create': createSubnet,
  'subnet.update': updateSubnet,
  'range.create': createRange,
  'range.update': updateRange,
  'range.delete': deleteRange,
  'range.open': openRun,
  'allocation.create': createAllocation,
  'allocation.update': updateAllocation,
  'allocation.renew': renewAllocation,
  'allocation.release': releaseAllocation,
  'allocation.restore': restoreAllocation,
  'allocations.repair': repairAllocations,
  bulk: decideBulk,
  'holder.release': releaseHolder,
  'holder.keep': keepHolders,
  'zone.create': createZone,
  'zone.update': updateZone,
  'zone.delete': deleteZone,
  'record.create': createRecord,
  'record.delete': deleteRecord,
  'dhcp.set': setDhcp,
  'dhcp.off': switchDhcpOff,
  'dhcp.lease': giveLease,
  'dhcp.end': endLease,
  'dhcp.promise': promiseAddress,
  'dhcp.give-up': giveUpPromise,
  'dhcp.wires': recordWires,
  'dhcp.resume': resumeDhcp,
  'sightings.record': recordSightings,
  'sightings.forget': forgetSightings,
  'sightings.sweep': sweepSightings,
  'pool.create': createPool,
  'pool.update': updatePool,
  'pool.delete': deletePool,
  'block.allocate': allocateBlock,
  'block.release': releaseBlock,
  'number-pool.create': createNumberPool,
  'number-pool.update': updateNumberPool,
  'number-pool.delete': deleteNumberPool,
  'number.allocate': allocateNumber,
  'number.update': updateNumber,
  'number.release': releaseNumber,
  'user.bootstrap': bootstrapUser,
  'user.create': createUser,
  'user.update': updateUser,
  'user.delete': deleteUser,
  'user.link': linkUser,
  'service-account.create': createServiceAccount,
  'provider.sign-in': signInByProvider,
  'team.create': createTeam,
  'team.update': updateTeam,
  'team.delete': deleteTeam,
  'grant.create': createGrant,
  'grant.delete': deleteGrant,
  'login.record': recordLogin,
  'login.fail': recordLoginFailure,
  'api-token.create': createApiToken,
  'api-token.revoke': revokeApiToken,
  'access-token.revoke': revokeAccessToken,
  'signing-key.rotate': rotateSigningKey,
  'identity.tidy': tidyIdentity,
  'access.review': reviewAccess,
  'tag.create': createTag,
  'tag.update': updateTag,
  'tag.delete': deleteTag,
  'custom-field.create': createCustomField,
  'custom-field.update': updateCustomField,
  'custom-field.delete': deleteCustomField,
  'settings.update': updateSettings,
  'secret.seal': sealSecret,
  // `create` reserves an address in a VRF, `add` one in a given network, and `place` any CIDR.
  // `drop` cancels a reservation by its address, `cancel` by its id.
  'reservation.create': createReservation,
  'reservation.add': addReservation,
  'reservation.update': updateReservation,
  'reservation.drop': dropReservation,
  'reservation.cancel': cancelReservation,
  'reservation.place': placeReservation,
  'reservation.convert': convertReservation,
  'reservation.dismiss': dismissReservation,
  'country.create': createCountry,
  'country.update': updateCountry,
  'country.delete': deleteCountry,
  'region.create': createRegion,
  'region.update': updateRegion,
  'region.retire': retireRegion,
  'hosts.create': createHosts,
  'host.update': updateHost,
  'comment.create': createComment,
  'share.create': createShare,
  'share.revoke': revokeShare,
  'shares.viewed': recordShareViews,
  'preferences.merge': mergePreferences,
  'filter.create': createFilter,
  'filter.delete': deleteFilter,
  'notification.read': setNotificationRead,
  'notification.delete': deleteNotification,
  'rule.create': createRule,
  'rule.update': updateRule,
  'rule.delete': deleteRule,
  'rules.review': reviewRules,
  'personal.tidy': tidyPersonal,
  'webhook.create': createWebhook,
  'webhook.update': updateWebhook,
  'webhook.delete': deleteWebhook,
  'deliveries.record': recordDeliveries,
  'tags.apply': applyTags,
  'job.create': createTagJob,
  'job.advance': advanceJob,
  'import.create': createImport,
  'import.fill': fillImport,
  'import.apply': applyImport,
  'import.undo': undoImport,
  'import.delete': deleteImport,
  'import.advance': advanceImport,
  'alerts.review': reviewAlerts,
  'alert.mailed': markMailed,
  transaction: decideTransaction,
  // Releases the claims of deleted pools, a batch at a time.
  sweep: decideSweep,
  expire: decideExpire,
  prune: decidePrune,
  'row.set-aside': setRowAside,
  'import.stop': stopImport,
  'job.stop': stopJob,
}

/** This program does not know the version or the type of a command. Other nodes may, so this one must stop. */
export class UnknownCommandError extends Error {
  override readonly name = 'UnknownCommandError'
}

/** @throws UnknownCommandError */
export function requireKnownCommand(version: number, command: Command): void {
  // Avoids `assert`, which would build the message for every command.
  if (!(version >= 1 && version <= COMMAND_VERSION)) {
    throw new UnknownCommandError(
      `command version ${version} is not known to this program, which knows versions up to ${COMMAND_VERSION}`,
    )
  }
  if (!Object.hasOwn(rules, command.type))
    throw new UnknownCommandError(`unknown command: ${JSON.stringify(command)}`)
}

/** @throws UnknownCommandError */
export function decide(context: CommandContext, version: number, command: Command): Decision {
  requireKnownCommand(version, command)
  // The cast is safe because `Rules` pairs each command type with its rule.
  const rule = rules[command.type] as (context: CommandContext, command: Command) => Decision
  return rule(context, command)
}
