// What an update of an allocation sets, in two parts: name, description and tags, and behind them its facts.
import {
  type AllocationFacts,
  allocationFacts,
  changes,
  type Field,
  maybe,
  text,
  texts,
} from '../../ledger/index.js'
import { changesForm } from '../records/changes-form.js'
import type { Fields } from './fields.js'

type Changes = Readonly<Record<string, unknown>>

const facts = changesForm(allocationFacts)
const factNames = new Set((allocationFacts.of?.fields ?? []).map(([name]) => name))

export function packFacts(said: AllocationFacts): unknown {
  return facts.toPacked(said as never)
}

/** @throws a readable error on damage */
export function readFacts(fields: Fields): AllocationFacts {
  return facts.read(fields) as AllocationFacts
}

/** @param hostname may be null, or not */
export function updatePacker(hostname: Field<string | null> | Field<string>) {
  const others = changesForm(changes({ hostname, description: maybe(text), tags: texts }))
  return {
    /** Facts are null when none are set. */
    pack: (set: object): [others: object, facts: unknown] => {
      const isFact = ([name]: [string, unknown]) => factNames.has(name)
      const said = Object.entries(set).filter(isFact)
      if (said.length === 0) return [set, null]
      const rest = Object.entries(set).filter(entry => !isFact(entry))
      return [Object.fromEntries(rest), packFacts(Object.fromEntries(said))]
    },
    /** @throws a readable error on damage */
    read: (fields: Fields): Changes => {
      const set = others.read(fields) as Changes
      return fields.more() && !fields.skipNull() ? { ...set, ...readFacts(fields) } : set
    },
  }
}
