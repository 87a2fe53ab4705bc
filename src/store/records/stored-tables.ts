// The table name and codec of each kind of stored entity, derived from its description (its list of fields).
import {
  AllocationDetails,
  Crossing,
  Details,
  HolderRow,
  kinds,
  NumberClaim,
  PendingDelivery,
  type RecordDescription,
  type RecordOf,
  Reservation,
  Settings,
  Sighting,
  snakeCase,
  TagOutcome,
  type WithoutSecrets,
} from '../../ledger/index.js'
import { RecordCodec } from './record-codec.js'

/** `PublicValue` is `Value` without its secret fields. */
export class StoredTable<Value, PublicValue = Value> extends RecordCodec<Value, PublicValue> {
  readonly table: string

  constructor(table: string, description: RecordDescription<Value, PublicValue>) {
    super(description)
    this.table = table
  }
}

type Kinds = typeof kinds
type Stored = {
  readonly [Name in keyof Kinds]: StoredTable<RecordOf<Kinds[Name]>, WithoutSecrets<Kinds[Name]>>
}

/** One table for each kind of entity in the ledger's `kinds`, named after it. */
export const storedTables = Object.fromEntries(
  Object.entries(kinds).map(([name, kind]) => [
    name,
    new StoredTable(snakeCase(name), kind as RecordDescription<unknown>),
  ]),
) as unknown as Stored

/** Tables with a composite key. */
export const linkTables = {
  crossings: new StoredTable('crossings', Crossing),
  holders: new StoredTable('holders', HolderRow),
  sightings: new StoredTable('sightings', Sighting),
  pendingDeliveries: new StoredTable('pending_deliveries', PendingDelivery),
} as const

/** Codecs without a table of their own here: the code in src/store/tables lays out their rows. */
export const tablelessCodecs = {
  allocationDetails: new RecordCodec(AllocationDetails),
  details: new RecordCodec(Details),
  numberClaim: new RecordCodec(NumberClaim),
  reservation: new RecordCodec(Reservation),
  settings: new RecordCodec(Settings),
  tagOutcome: new RecordCodec(TagOutcome),
} as const
