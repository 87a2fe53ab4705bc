// Declares a command once: its code, its fields with the version of each, the permission that it needs, and whether it
// may be a step. Logs are replayed against all this, so changing a released command needs a new command version.

import type { Field } from './field.js'
import type { NameOf } from './name-codes.js'
import type { permissions } from './names.js'
import type { FieldsOf, ValuesOf } from './record.js'

/** `cluster`: no role has it. The nodes issue such commands themselves, without a principal. */
export type Need = NameOf<typeof permissions> | 'cluster'
/** `steps`: those of its steps. A function is a `NeedByTarget`. */
type Needs = Need | 'steps' | ((command: never, principal: never, identities: never) => Need)

/** What decides the command version of a field's value. */
export type Versioned = Pick<Field<unknown>, 'since' | 'versionOf' | 'of'>

export type CommandDescription<Values> = {
  /** Identifies the command in the log. Never reused: a command with different fields needs a new code. */
  readonly code: number
  /** The command version that introduced it. */
  readonly since: number
  readonly needs: Needs
  /** In the order they are encoded in the log, unless the store packs the command by hand. */
  readonly fields: readonly (readonly [name: string, field: Versioned])[]
  readonly isPackedByHand: boolean
  /** The command version from which it may be a step of a transaction. */
  readonly stepSince?: number
  /** Type-level only; never set at runtime. */
  readonly value?: Values
}
export type Step = { readonly stepSince: number }

type Declared<Values> = CommandDescription<Values> & {
  /** Its rule may then change only in-memory state that `UndoList` rolls back. */
  asStep(firstVersion: number): CommandDescription<Values> & Step
}

export function command<F extends FieldsOf>(
  code: number,
  firstVersion: number,
  needs: Needs,
  fields: F,
): Declared<ValuesOf<F>> {
  return declared({
    code,
    since: firstVersion,
    needs,
    fields: Object.entries(fields),
    isPackedByHand: false,
  })
}

/** For the oldest commands, whose types and encodings are written out. */
export function packedByHand<C>(
  code: number,
  firstVersion: number,
  needs: Needs,
  fields: { readonly [Name in Exclude<keyof C, 'type'>]-?: Versioned },
): Declared<Omit<C, 'type'>> {
  return declared({
    code,
    since: firstVersion,
    needs,
    fields: Object.entries(fields),
    isPackedByHand: true,
  })
}

function declared<Values>(description: CommandDescription<Values>): Declared<Values> {
  return { ...description, asStep: stepSince => ({ ...description, stepSince }) }
}

/** A field of a command that is packed by hand. */
export const PLAIN: Versioned = { of: null }

export function plain<Name extends string>(...names: Name[]): Record<Name, Versioned> {
  return Object.fromEntries(names.map(name => [name, PLAIN])) as Record<Name, Versioned>
}

/** A field that is newer than its command: a command that has it needs that version. */
export function since<F extends Versioned>(version: number, of: F): F {
  return { ...of, since: version }
}

/** A field of which only some values need a later version. */
export function byValue<F extends Versioned>(versionOf: (value: never) => number, of: F): F {
  return { ...of, versionOf }
}

/** The lowest command version that has all of these values. */
export function versionOfFields(
  fields: CommandDescription<unknown>['fields'],
  values: object,
): number {
  let version = 1
  for (const [name, { since = 1, versionOf, of }] of fields) {
    const value = (values as Record<string, never>)[name]
    if (value === undefined) continue
    version = Math.max(version, since, versionOf?.(value) ?? 1)
    if (of === null || value === null) continue
    for (const inner of Array.isArray(value) ? value : [value])
      version = Math.max(version, versionOfFields(of.fields, inner))
  }
  return version
}

export type CommandOf<D, Type extends keyof D> = {
  readonly type: Type
} & (D[Type] extends CommandDescription<infer Values> ? Values : never)
/** The union of all commands in `D`, a table of descriptions by command type. */
export type AnyCommandOf<D> = { [Type in keyof D]: CommandOf<D, Type> }[keyof D]
