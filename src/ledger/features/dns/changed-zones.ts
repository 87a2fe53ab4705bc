// Lets a background job follow the changes of zones without visiting every zone each time.
import type { Zone } from './entities.js'
import type { ZoneView } from './zone-table.js'

export class ChangedZones {
  /** Loading the state again makes a new table. */
  #zones: ZoneView | null = null
  #changeCount = 0

  /** At least the zones that have changed since the last call. The first call returns all zones. */
  take(zones: ZoneView): readonly Zone[] {
    const changed = zones === this.#zones ? zones.changedAfter(this.#changeCount) : zones.all()
    this.#zones = zones
    this.#changeCount = zones.changeCount
    return changed
  }

  reset(): void {
    this.#zones = null
  }
}
