// Generators of the commands and import steps of sources.

import {
  EntrySet,
  FOLLOW_VERSION,
  SOURCE_VERSION,
  type SourceEntryKind,
  type SourceMarks,
  type SourceRun,
} from '../../../../src/ledger/index.js'
import type { Draw, Generators } from '../draw.js'

const sourceName = (draw: Draw): string => draw.rarely('No Name', draw.oneOf('aws', 'aws', 'git'))

const FIRST_IDS = Array.from({ length: 100 }, (_, index) => index + 1)
/** What the source git lists without owning it. */
const ALSO_LISTED = EntrySet.parse(null)
  .with({ network: FIRST_IDS, allocation: FIRST_IDS, reservation: FIRST_IDS })
  .toText() as string

export const sourceGenerators = {
  'source.record-run': draw => ({ run: sourceRun(draw) }),
  'source.forget': draw => ({ name: draw.oneOf('git', 'git', sourceName(draw)) }),
} satisfies Partial<Generators>

export function hasSources({ reads }: Draw): boolean {
  return (reads.cluster()?.commandVersion ?? 1) >= SOURCE_VERSION
}

export function sourceRun(draw: Draw, name = sourceName(draw)): SourceRun {
  const source = draw.reads.sources.byName(name)
  const isHeir = name === 'git' && (draw.reads.cluster()?.commandVersion ?? 1) >= FOLLOW_VERSION
  return {
    name,
    id: source?.id ?? null,
    lastRunRevision: draw.rarely(1, source?.lastRunRevision ?? 0),
    format: 'csv',
    accounts: draw.oneOf([], ['123456789012']),
    expectedIntervalMs: draw.oneOf(null, 3_600_000),
    refusedCount: draw.oneOf(0, 2),
    ...(isHeir && { alsoListed: ALSO_LISTED }),
  }
}

type Entry = SourceMarks & { readonly id: number; readonly revision: number }

function entryOf(draw: Draw, kind: SourceEntryKind, prefersOwned: boolean) {
  const lists = {
    network: () => draw.networks(),
    allocation: () => draw.allocations(),
    reservation: () => draw.reservations(),
  }
  const entries: readonly Entry[] = lists[kind]()
  const preferred = entries.filter(({ sourceId }) => (sourceId !== undefined) === prefersOwned)
  const { id, revision } = draw.existing(preferred) ?? draw.pick(entries) ?? { id: 1, revision: 1 }
  return { id, ifRevision: draw.rarely(1, revision) }
}

function target(draw: Draw, prefersOwned: boolean) {
  const kind = draw.oneOf<SourceEntryKind[]>('network', 'allocation', 'reservation')
  return { kind, ...entryOf(draw, kind, prefersOwned) }
}

export const sourceStepGenerators = {
  'source.adopt': (draw: Draw) => target(draw, false),
  'source.mark-missing': (draw: Draw) => target(draw, true),
  'source.mark-listed': (draw: Draw) => target(draw, true),
  'source.remove': (draw: Draw) => target(draw, true),
  'source.hand-over': (draw: Draw) => ({
    ...target(draw, true),
    toSourceId: draw.reads.sources.byName('git')?.id ?? 1,
  }),
  'reservation.mark-cloud': (draw: Draw) => entryOf(draw, 'reservation', false),
}
