// Encodes and decodes "described" commands: those defined by a declarative field list (src/ledger/declarations/command.ts).
// The encoding is the numeric code of the command's type, then the fields in order. `specialPackers` encodes the few
// values that take several fields.
import { type Command, commandTable, type RecordDescription } from '../../ledger/index.js'
import { RecordCodec } from '../records/record-codec.js'
import { specialPackers } from '../records/special-packers.js'
import type { FieldReader } from './field-reader.js'

type PackedByHand =
  | 'genesis'
  | 'effects.switch'
  | `member.${'add' | 'remove'}`
  | `allocation.${'create' | 'update' | 'release'}`
  | 'bulk'
  | 'transaction'
  | 'prune'
type Type = Exclude<Command['type'], PackedByHand>
export type DescribedCommand = Command<Type>

const codecs = new Map(
  Object.entries(commandTable)
    .filter(([, { isPackedByHand }]) => !isPackedByHand)
    .map(([type, command]) => [
      type,
      new RecordCodec(command as unknown as RecordDescription<unknown>, specialPackers),
    ]),
)

export function isDescribed(type: Command['type']): type is Type {
  return codecs.has(type)
}

export function packDescribed(command: DescribedCommand): unknown[] {
  return codecFor(command.type).pack(command)
}

/** @throws a readable error if the data is corrupt */
export function readDescribed(type: Type, fields: FieldReader): DescribedCommand {
  return { type, ...(codecFor(type).read(fields) as object) } as DescribedCommand
}

function codecFor(type: Type): RecordCodec<unknown> {
  const codec = codecs.get(type)
  if (codec === undefined) throw new Error(`There is no description of ${type}.`)
  return codec
}
