// A test ledger with helpers that run the imports of a source from their upload to their end.
import {
  type Allocation,
  type Command,
  type Import,
  type ImportCommand,
  type ImportExceptions,
  ImportRehearsal,
  type Network,
  partId,
  type Reservation,
  SOURCE_VERSION,
  type SourceRun,
} from '../../../../src/ledger/index.js'
import { subnet } from '../../office.js'
import { importOf, nextRun } from '../../source-commands.js'
import { World } from '../../world.js'

const vrf = 'default'

export const networkStep = (cidr: string, fields: object = {}): ImportCommand =>
  ({ ...subnet(cidr), ...fields }) as ImportCommand
export const hostStep = (ip: string): ImportCommand => ({
  type: 'allocation.create',
  vrf,
  place: { ip },
})
export const reservationStep = (ip: string): ImportCommand => ({
  type: 'reservation.add',
  uid: ip,
  vrf,
  ip,
})
export const cloudStep = (ip: string): ImportCommand => ({
  type: 'reservation.add',
  uid: ip,
  vrf,
  ip,
  isCloud: true,
})

type Runner = (command: Command) => unknown

export class SourceWorld extends World {
  lastUid = ''
  #count = 0

  runOf(name: string): SourceRun {
    return nextRun(this.rows.sources.byName(name) ?? name)
  }

  /** @param source null for an import without one @returns the import's uid */
  preview(
    steps: readonly ImportCommand[],
    source: string | null = 'aws',
    run: Runner = one => this.result(one),
  ): string {
    this.lastUid = `import-${++this.#count}`
    run(importOf(this.lastUid, steps, source === null ? undefined : this.runOf(source)))
    return this.lastUid
  }

  /** @returns the refusals of its steps */
  sync(
    steps: readonly ImportCommand[],
    source: string | null = 'aws',
    run: Runner = one => this.result(one),
  ) {
    const uid = this.preview(steps, source, run)
    run({ type: 'import.apply', uid })
    return this.finish(uid).refused.map(([, , refusal]) => refusal)
  }

  /** @returns why rows stay */
  undo(uid = this.lastUid) {
    this.result({ type: 'import.undo', uid })
    return this.finish(uid).kept.map(([, why]) => why)
  }

  finish(uid: string): ImportExceptions {
    const { imports, parts } = this.rows.imports
    for (
      let now = imports.byKey(uid) as Import;
      now.state.endsWith('ing');
      now = imports.byKey(uid) as Import
    )
      this.result({ type: 'import.advance', uid, part: now.part, step: now.step })
    return JSON.parse(parts.byKey(partId(uid, 0))?.news ?? '')
  }

  /** @returns the refusals that a preview would show; the rows stay as they are */
  rehearse(steps: readonly ImportCommand[], source = 'aws') {
    const caller = { actor: 'alice', userId: null, narrowing: null }
    const terms = { ...caller, version: SOURCE_VERSION, timeMs: this.timeMs, source }
    const refusals: unknown[] = []
    this.rows.atomically(() => {
      const rehearsal = ImportRehearsal.open(this.rows, this.rows.image(), terms, this.revision)
      for (const surprise of rehearsal.run(importOf('', steps).steps))
        if (surprise.result === 'refused') refusals.push(surprise.refusal)
      return false
    })
    return refusals
  }

  networkRow(id: number): Network {
    return this.rows.networks.byKey(id) as Network
  }

  hostRow(id: number): Allocation {
    return this.rows.allocation(id) as Allocation
  }

  reservationRow(id: number): Reservation {
    return this.rows.reservation(id) as Reservation
  }
}
