// Makes test/fixtures/golden-log-19.jsonl, a recorded Raft log that tests replay to detect changes in behaviour. It
// covers command version 21. Each "chapter" function appends the commands for one topic to the script.

import type { ApplyEntry } from '../../src/raft/index.js'
import { access } from './golden-chapters/access.js'
import { addedSpace } from './golden-chapters/added-space.js'
import { choices } from './golden-chapters/choices.js'
import { clientsKept } from './golden-chapters/clients-kept.js'
import { copies } from './golden-chapters/copies.js'
import { crowdedImport } from './golden-chapters/crowded-import.js'
import { definedNames } from './golden-chapters/defined-names.js'
import { deletions } from './golden-chapters/deletions.js'
import { dhcp } from './golden-chapters/dhcp.js'
import { dnsUpdates } from './golden-chapters/dns-updates.js'
import { dualStackHosts } from './golden-chapters/dual-stack.js'
import { endings } from './golden-chapters/endings.js'
import { expiryPauses } from './golden-chapters/expiry-pauses.js'
import { forcedDeletions } from './golden-chapters/forced-deletions.js'
import { formerGateways } from './golden-chapters/former-gateways.js'
import { fullOutsideRanges } from './golden-chapters/full-outside-ranges.js'
import { grantEnds } from './golden-chapters/grant-ends.js'
import { growth } from './golden-chapters/growth.js'
import { guardedHosts } from './golden-chapters/guarded-hosts.js'
import { hiddenParents } from './golden-chapters/hidden-parents.js'
import { holderRequests } from './golden-chapters/holder-requests.js'
import { holders } from './golden-chapters/holders.js'
import { hostServers } from './golden-chapters/host-servers.js'
import { hostSettings } from './golden-chapters/host-settings.js'
import { hostsOfOtherSites } from './golden-chapters/hosts-of-other-sites.js'
import { identities } from './golden-chapters/identities.js'
import { importEdits } from './golden-chapters/import-edits.js'
import { invitations } from './golden-chapters/invitations.js'
import { keptAddresses, mentionOrigins } from './golden-chapters/kept-addresses.js'
import { keptLabels } from './golden-chapters/kept-labels.js'
import { largeChanges } from './golden-chapters/large-changes.js'
import { earlierLoginTokens, loginTokens } from './golden-chapters/login-tokens.js'
import { lostNames } from './golden-chapters/lost-names.js'
import { movedSites, moves, natUndo, settingsLeft } from './golden-chapters/moves.js'
import { nameOwners } from './golden-chapters/name-owners.js'
import { nameSources } from './golden-chapters/name-sources.js'
import { netboxFields } from './golden-chapters/netbox-fields.js'
import { nonVoters } from './golden-chapters/non-voters.js'
import { optionTexts } from './golden-chapters/option-texts.js'
import { poolContents } from './golden-chapters/pool-contents.js'
import { poolRanges } from './golden-chapters/pool-ranges.js'
import { promises } from './golden-chapters/promises.js'
import { outsideNetworks, ranges } from './golden-chapters/ranges.js'
import { records } from './golden-chapters/records.js'
import { referencedBlocks } from './golden-chapters/referenced-blocks.js'
import { references } from './golden-chapters/references.js'
import { regions } from './golden-chapters/regions.js'
import { restoredSites } from './golden-chapters/restored-sites.js'
import { rules } from './golden-chapters/rules.js'
import { sharedKeys } from './golden-chapters/shared-keys.js'
import { shortImports } from './golden-chapters/short-imports.js'
import { shortenedLeases } from './golden-chapters/shortened-leases.js'
import { sightings } from './golden-chapters/sightings.js'
import { siteRenames } from './golden-chapters/site-renames.js'
import { sources } from './golden-chapters/sources.js'
import { switchedOff } from './golden-chapters/switched-off.js'
import { transferable } from './golden-chapters/transferable.js'
import { troubles } from './golden-chapters/troubles.js'
import { ttlRights } from './golden-chapters/ttl-rights.js'
import { undoDependents } from './golden-chapters/undo-dependents.js'
import { undoReservations } from './golden-chapters/undo-reservations.js'
import { unusedChoice } from './golden-chapters/unused-choice.js'
import { unusedNumbers } from './golden-chapters/unused-numbers.js'
import { vlanDomains } from './golden-chapters/vlan-domains.js'
import { vrfNumbers } from './golden-chapters/vrf-numbers.js'
import { webhookOptions } from './golden-chapters/webhooks.js'
import { wishes } from './golden-chapters/wishes.js'
import { zones } from './golden-chapters/zones.js'
import { foundingCommand, writeGoldenFixture } from './golden-recorder.js'
import { GoldenScript } from './golden-script.js'

function record(): readonly ApplyEntry[] {
  const script = new GoldenScript()
  script.begin()
  const users = identities(script)
  access(script, users)
  promises(script)
  const upgrade = { ...foundingCommand, members: [] }
  script.run(upgrade, { version: 19 })
  siteRenames(script)
  definedNames(script, 19)
  const earlierLogins = earlierLoginTokens(script)
  script.run(upgrade, { version: 21 })
  loginTokens(script, earlierLogins)
  // Chapters of earlier logs, run again under this version's rules.
  ranges(script)
  outsideNetworks(script)
  regions(script, users)
  holders(script)
  zones(script)
  dhcp(script)
  sightings(script)
  invitations(script, users)
  clientsKept(script)
  shortImports(script)
  importEdits(script)
  choices(script)
  vlanDomains(script)
  switchedOff(script)
  growth(script, users)
  moves(script)
  movedSites(script)
  hostSettings(script)
  troubles(script)
  rules(script)
  records(script)
  wishes(script, users)
  ttlRights(script)
  natUndo(script)
  crowdedImport(script)
  nameSources(script)
  hostServers(script)
  optionTexts(script)
  transferable(script)
  keptAddresses(script)
  mentionOrigins(script)
  copies(script)
  undoDependents(script)
  dnsUpdates(script)
  sharedKeys(script)
  references(script)
  deletions(script)
  hiddenParents(script)
  settingsLeft(script)
  dualStackHosts(script)
  nonVoters(script)
  restoredSites(script)
  formerGateways(script)
  guardedHosts(script)
  definedNames(script, 20)
  undoReservations(script)
  lostNames(script)
  shortenedLeases(script)
  hostsOfOtherSites(script)
  forcedDeletions(script)
  vrfNumbers(script)
  unusedNumbers(script)
  referencedBlocks(script)
  fullOutsideRanges(script)
  largeChanges(script)
  webhookOptions(script, users)
  sources(script)
  nameOwners(script)
  grantEnds(script)
  poolContents(script)
  endings(script)
  expiryPauses(script)
  holderRequests(script)
  unusedChoice(script)
  keptLabels(script)
  netboxFields(script)
  poolRanges(script)
  addedSpace(script)
  return script.entries
}

await writeGoldenFixture(19, record)
