// Commands for ranges.
import { command } from '../../declarations/command.js'
import {
  count,
  customFieldChanges,
  flag,
  maybe,
  number,
  text,
  texts,
} from '../../declarations/field.js'
import { changes } from '../../declarations/record.js'

const target = { id: count, ifRevision: maybe(number) }
const rangeDetails = {
  name: maybe(text),
  description: maybe(text),
  tags: texts,
  customFields: customFieldChanges,
}

export const rangeCommands = {
  'range.create': command(220, 10, 'update', {
    /** null: the most specific network of `vrf` that contains `first`. */
    networkId: maybe(number),
    /** A name; ignored if `networkId` is set. */
    vrf: text,
    /** Whether the range may lie outside every network. */
    outside: flag,
    first: text,
    last: text,
    details: changes(rangeDetails),
  }).asStep(10),
  /** Allocations stay where they are, whatever the new ends. */
  'range.update': command(221, 10, 'update', {
    ...target,
    set: changes({ first: text, last: text, ...rangeDetails }),
  }).asStep(10),
  /** Its allocations stay. */
  'range.delete': command(222, 10, 'update', target).asStep(10),
  /**
   * Ends the run of that id without a hold, and puts a range with its id, ends and details in its place. Succeeds
   * without a change if the range exists, so that several callers can open it at once.
   */
  'range.open': command(223, 10, 'allocate', target).asStep(10),
}
