// Compares the running counts behind `addresses_max` with a count of all rows. Asking also starts them.

import type { LedgerState } from '../../../src/ledger/core/command-context.js'
import { cidrOfScope, type Ledger, networkRange, rangeSize } from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import { ALL } from './plan-checks.js'
import { endsOf, isWithin } from './scope-judge.js'

const EVERY = { afterId: 0, limit: ALL }

/** @throws what differs */
export function checkHoldings(ledger: Ledger, reads: Reads): void {
  const scopes = ledger.rows.grants
    .all()
    .flatMap(({ scope }) => (/vrf|cidr/.test(scope.kind) ? [scope] : []))
  if (scopes.length === 0) return
  const { holdings, space } = Reflect.get(ledger, 'state') as LedgerState
  const claims = reads
    .allocationPage({ networkId: null, ended: true }, EVERY)
    .filter(({ status, heldUntilMs }) => status === 'allocated' || heldUntilMs !== null)
    .filter(({ networkId }) => space.nodeOfClaims(networkId) !== null)
  const reserved = reads
    .activeReservations(EVERY)
    .map(one => ({ ...one, ...networkRange(one), creatorId: one.holderId }))
  for (const scope of scopes)
    for (const user of reads.identities().users()) {
      const expected = [...claims, ...reserved]
        .filter(({ creatorId, vrfId }) => creatorId === user.id && vrfId === scope.id)
        .filter(one => scope.cidr === null || isWithin(one, endsOf(scope.cidr)))
        .reduce((sum, one) => sum + rangeSize(one), 0n)
      const counted = holdings.of(user.id, scope.id, cidrOfScope(scope))
      if (counted !== expected)
        throw new Error(
          `user ${user.id} has ${expected} addresses in ${scope.cidr}, not ${counted}`,
        )
    }
}
