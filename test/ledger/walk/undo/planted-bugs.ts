// Bugs that the walk must find: each is a way to bring an object back, or to end one, that skips the ledger's shared checks.
import type { Mutation } from '../../../sim/mutations/mutations.js'

/** `foundAt` is the seed at which the search starts. */
export type PlantedBug = Omit<Mutation, 'caughtBy'> & { readonly finding: RegExp }

export const plantedBugs: readonly PlantedBug[] = [
  {
    name: 'restore-an-address-as-stored',
    foundAt: 38,
    finding: /allocation\.restored brought back the former name of a site/,
    module: 'src/ledger/features/allocations/restoring',
    edits: [
      {
        find: "bringBack(context, 'allocation', withClientsTime(context, found), since)",
        replace: 'withClientsTime(context, found)',
      },
    ],
  },
  {
    name: 'restore-a-network-without-grant-checks',
    foundAt: 24,
    finding: /network\.created gave the caller/,
    module: 'src/ledger/features/restoring/bring-back',
    edits: [{ find: 'network: { touches: networkTouches,', replace: 'network: {' }],
  },
  {
    name: 'end-an-allocation-without-the-shared-check',
    foundAt: 3,
    finding: /ended what it does not name: allocation/,
    module: 'src/ledger/core/claims/allocation-changes',
    edits: [
      {
        // An edit releases its allocation, and writes the ending itself instead of calling `endClaim`.
        find: "const decision = saveIfChanged(context, 'allocation.updated', old, after)",
        replace: `const ended = { ...after, status: 'released', releasedMs: context.timeMs };
          context.space.endClaim(networkOf(context, old), ended, false);
          const decision = saveIfChanged(context, 'allocation.released', old, ended)`,
      },
    ],
  },
]
