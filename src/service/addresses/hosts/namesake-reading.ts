// Reads all addresses that may have one of some full names, from the state's own index of names.
import { type Allocation, keysOf } from '../../../ledger/index.js'
import type { ChangePosition } from '../../../store/index.js'
import type { Access } from '../../access.js'
import { WHOLE_REVISION } from '../../history/changes/position.js'

const CHANGES_PER_READ = 256

/** A later reading of an id replaces an earlier one. `address` is null if it is gone or hidden from the caller. */
type Reading = { readonly id: number; readonly address: Allocation | null }

/**
 * Yields null where the caller may pause. Allocations that change during the pauses are read again at the end, because
 * a host that was missed would leave its name to an impostor.
 */
export function* namesakeReadings(
  access: Access,
  fullNames: Iterable<string>,
): Generator<Reading | null> {
  // The scoped index of names stops after a fixed number of rows, which could hide the owner of a name.
  const whole = access.service.internal.store.reads
  const { view, visibility } = access
  let position: ChangePosition | undefined = { revision: view.appliedIndex(), n: WHOLE_REVISION }
  const readKeys = new Set<string>()
  for (const name of fullNames)
    for (const key of keysOf(name)) {
      yield null
      if (readKeys.has(key)) continue
      readKeys.add(key)
      for (const address of whole.names.claimsNamed(key))
        yield visibility === null || visibility.showsContent(address)
          ? { id: address.id, address }
          : null
    }
  while (position !== undefined) {
    const changes = whole.changesAfter(position, CHANGES_PER_READ)
    // A whole batch is read before any pause, so that the last one leaves everything at one revision.
    yield* changes.map(({ entity, entityId: id }) =>
      entity === 'allocation' ? { id, address: view.reads.allocation(id) } : null,
    )
    position = changes[CHANGES_PER_READ - 1]
  }
}
