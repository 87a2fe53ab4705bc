// A listing that still has the former name of a VRF would copy its entries into a new VRF with that name, and prune the
// live ones.
import type { PlanningState } from '../types.js'
import { ListingRefused } from './guards.js'
import type { SourceEntry, SourceTerms } from './types.js'

/**
 * To move entries into a new VRF with the former name, somebody has to create that VRF, and to force the run.
 * @param unlisted the entries that the listing does not have
 * @param listedVrfs the names of the VRFs in which the listing has rows
 * @throws ListingRefused
 */
export function requireNoRenamedVrf(
  terms: SourceTerms,
  state: PlanningState,
  unlisted: readonly SourceEntry[],
  listedVrfs: ReadonlySet<string>,
): void {
  const names = new Map(unlisted.map(({ vrf, stored }) => [stored.vrfId, vrf]))
  for (const [id, name] of names) {
    const former = terms.formerNamesOf(id).find(one => listedVrfs.has(one))
    if (former === undefined || (terms.force && state.hasVrf(former))) continue
    throw new ListingRefused(
      'listing-vrf-renamed',
      `The VRF ${former} has been renamed to ${name}, but the listing or the option --vrf still has the old name. Use the new name there. To move the entries into another VRF ${former} instead, create that VRF and repeat the run with force (--force).`,
    )
  }
}
