// Declares a command once. Its type, code, version and log encoding all come from that description.
import {
  type FieldsOf,
  type RecordDescription,
  type RecordOf,
  record,
  type ValuesOf,
} from './record.js'

export type CommandDescription<Values> = RecordDescription<Values> & {
  /** Identifies the command in the log. Never reused: a command with different fields needs a new code. */
  readonly code: number
  /** The command version that introduced it. */
  readonly since: number
}

/** @param fields in the order they are encoded in the log */
export function command<F extends FieldsOf>(
  code: number,
  firstVersion: number,
  fields: F,
): CommandDescription<ValuesOf<F>> {
  return { ...(record(fields) as RecordDescription<ValuesOf<F>>), code, since: firstVersion }
}

export type Commands = Readonly<Record<string, CommandDescription<unknown>>>

export type CommandOf<D, Type extends keyof D> = { readonly type: Type } & RecordOf<D[Type]>
/** The union of all commands in `D`, a table of descriptions by command type. */
export type AnyCommandOf<D> = { [Type in keyof D]: CommandOf<D, Type> }[keyof D]
