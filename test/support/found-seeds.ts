// The seeds with which `npm run soak` found a fault. At full depth, the tests run them beside their fixed ones.
// A seed repeats its fault only until a generator or rule changes, so each fault of the product also has a direct test.
import { isDeep } from './depth.js'

export type SoakKind = 'walk' | 'model' | 'simulator' | 'kill' | 'stall' | 'disk-faults'

/** Add a seed together with the fix, and say in a comment what it found. */
export const foundSeeds: { readonly [Kind in SoakKind]: readonly number[] } = {
  walk: [
    // A restored host kept the name of its deleted site, which the judge of site names did not expect after two renames.
    212864732,
    // A member deletes a key for updates, which the judge of grants did not know.
    261951754,
    // A merge ends a kept address, which the judge of previews expected to be handed over.
    240033465,
    // The dry run of a resize left out a client that the growing scope took over from a disabled one.
    836889585,
    // A member's move of a network took other users' addresses beyond the quota in the new VRF.
    442617087,
    // A member undoes her own deletion of a network with another user's hold, which the judge counted against her quota.
    528791609,
    // A zone follows a network that its source enlarges, which the judge of sources did not expect.
    163716656,
    // The clock was set back before an import ran, so the judge of endings did not know that it had created a host.
    36533447,
    // The judge of scopes took a parent's new revision for an edit, when an import's undo returned an address to it.
    539472697,
    // The judge of scopes wanted a grant for the parent to which the holds of a deleted network pass.
    174707055,
  ],
  model: [
    // The model put a move's warning about its new address after the one about its old address.
    332557908,
    // The model did not record who had renamed somebody else's host.
    903490356,
    // The forced release of a lease kept, in the model, its promises to the device's other MACs.
    778184512,
  ],
  simulator: [
    // The model made the user who first set a network's gateway the creator of its subnet.
    645618884,
    // A removal that arrived during an election was refused before the new leader had heard from its followers.
    217166477,
  ],
  kill: [],
  stall: [],
  'disk-faults': [
    // A restore that failed while it changed the owner of its files could not be repeated.
    258761693,
  ],
}

/**
 * None if IPAM_TEST_SEED is set: that asks for one seed, to try it or to repeat its failure. The release tier repeats
 * a caller only if that file itself imports `isDeep` or the like.
 */
export function foundSeedsOf(kind: SoakKind): readonly number[] {
  return isDeep && process.env.IPAM_TEST_SEED === undefined ? foundSeeds[kind] : []
}
