// Publishes ipam's names on another DNS server.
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
export { wantedNames } from './wanted.js'
