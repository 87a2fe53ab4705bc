// Commands for importing a file. The planned changes ("steps") are uploaded in parts, then applied by the leader.
import { type AnyCommandOf, command } from '../records/command.js'
import { count, maybe, text } from '../records/field.js'

/** The most parts per import, and the most steps per part. */
export const IMPORT_PARTS_MAX = 10_000
export const PART_STEPS_MAX = 250
/** The length limit for a part's `rows` and, separately, for its `steps`. */
export const PART_CHARACTERS_MAX = 512 * 1024
/** The most imports that a cluster keeps. At the limit, the oldest one not in progress is deleted. */
export const IMPORTS_MAX = 50

const target = { uid: text }
/** `rows` holds rows of the file, for display. `steps` is a JSON array of steps. */
const partContent = { rows: text, steps: text }

/**
 * `command(code, since, fields)`: `code` identifies the command in the log, and `since` is the command version that
 * introduced it.
 */
export const importCommands = {
  /** Stores the import with its first part, without applying anything. */
  'import.create': command(180, 7, {
    uid: text,
    /** The file name. */
    name: maybe(text),
    /** JSON for display; the ledger does not look into it. */
    about: text,
    partCount: count,
    stepCount: count,
    ...partContent,
  }),
  /** Adds the part with the number `part`, unless it already exists. */
  'import.fill': command(181, 7, { uid: text, part: count, ...partContent }),
  /** Starts the import. The leader runs its steps on the caller's behalf. */
  'import.apply': command(182, 7, target),
  /** Deletes what the import created and reverts what it changed, except for anything modified since. */
  'import.undo': command(183, 7, target),
  'import.delete': command(184, 7, target),
  /** Proposed by the leader to run the next steps. Does nothing if the import is no longer at this part and step. */
  'import.advance': command(185, 7, { uid: text, part: count, step: count }),
}

export type ImportsCommand = AnyCommandOf<typeof importCommands>
