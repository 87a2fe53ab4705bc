// Encodes and decodes "described" commands: those defined by a declarative field list (src/ledger/records/command.ts).
// The encoding is the numeric code of the command's type, then the fields in order. `specialPackers` encodes the few
// values that take several fields.
import {
  type Command,
  type CommandDescription,
  type DescribedCommand,
  describedCommands,
} from '../../ledger/index.js'
import { RecordCodec } from '../records/record-codec.js'
import { specialPackers } from '../records/special-packers.js'
import type { FieldReader } from './field-reader.js'

type Type = DescribedCommand['type']

const described = Object.entries(describedCommands) as [Type, CommandDescription<unknown>][]
const codecs = new Map<Command['type'], RecordCodec<unknown>>(
  described.map(([type, command]) => [type, new RecordCodec(command, specialPackers)]),
)

export const describedCodes = Object.fromEntries(
  described.map(([type, { code }]) => [type, code]),
) as Readonly<Record<Type, number>>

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
