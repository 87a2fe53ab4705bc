// Record sets in a short notation, such as `web A 10.1.0.1`. Names are in corp.example.
import type { OwnedSet } from '../../src/dns-push/compare.js'
import {
  keyOf,
  type RecordType,
  type WantedSet,
  type WantedSnapshot,
} from '../../src/dns-push/index.js'

export const ZONE = 'corp.example'

/** A set whose name a manager chose. */
export function managersSet(text: string): WantedSet {
  return { ...wantedSet(text), isByManager: true }
}

export function wantedSet(text: string, ttl = 60): WantedSet {
  const [label, type, ...values] = text.split(' ')
  return { zone: ZONE, name: `${label}.${ZONE}`, type: type as RecordType, ttl, values }
}

export function ownedSet(text: string, more: Partial<OwnedSet> = {}): OwnedSet {
  return { ...wantedSet(text), sentMs: 0, ...more }
}

export function snapshotOf(sets: readonly WantedSet[]): WantedSnapshot {
  const byKey = new Map(sets.map(set => [keyOf(set), set]))
  return { clusterId: 'one', revision: 1, zones: [ZONE], sets: byKey }
}
