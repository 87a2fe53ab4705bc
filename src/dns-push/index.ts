// Publishes ipam's names on another DNS server.

export { RESULTS, type Row } from './compare.js'
export { pushOnce } from './push-once.js'
export {
  DoubtfulNamesError,
  keyOf,
  RECORD_TYPES,
  type RecordSet,
  type RecordType,
  type WantedChanges,
  type WantedNames,
  type WantedSet,
  type WantedSnapshot,
} from './record-set.js'
export type { Server } from './server-records.js'
export type { Identity, PushOptions } from './session.js'
export { wantedNames } from './wanted.js'
export { isOutage, watch } from './watch.js'
