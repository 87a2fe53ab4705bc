// What can be asked of imports.
import { type AnyCommandOf, command } from '../records/command.js'
import { count, maybe, text } from '../records/field.js'

/** Of one import; each has so many steps at most. */
export const IMPORT_PARTS_MAX = 10_000
export const PART_STEPS_MAX = 250
/** Of one text of a part. */
export const PART_CHARACTERS_MAX = 512 * 1024
/** Kept in the cluster; the oldest that is not under way goes when there is one more. */
export const IMPORTS_MAX = 50

const one = { uid: text }
const part = { rows: text, steps: text }

export const importCommands = {
  /** With its first part. Changes nothing but what is kept of imports. */
  'import.create': command(180, 7, {
    uid: text,
    name: maybe(text),
    about: text,
    partCount: count,
    stepCount: count,
    ...part,
  }),
  /** A part that is there already stays. */
  'import.fill': command(181, 7, { uid: text, part: count, ...part }),
  /** The leader takes its steps from now on, in the name of whoever asks. */
  'import.apply': command(182, 7, one),
  /** What it has made goes, and what it has changed is as it was, unless somebody has touched it since. */
  'import.undo': command(183, 7, one),
  'import.delete': command(184, 7, one),
  /** Proposed by the leader: the next steps. Where the import is elsewhere by now it changes nothing. */
  'import.advance': command(185, 7, { uid: text, part: count, step: count }),
}

export type ImportsCommand = AnyCommandOf<typeof importCommands>
