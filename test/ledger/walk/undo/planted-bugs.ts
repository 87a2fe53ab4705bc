// Bugs that the walk must find: each is a way to bring an object back that skips the ledger's shared checks.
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
    edits: [{ find: 'touches: networkTouches,', replace: '' }],
  },
]
