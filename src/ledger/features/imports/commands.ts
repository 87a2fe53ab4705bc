// Commands for importing a file. The planned changes ("steps") are uploaded in parts, then applied by the leader.

import { type AnyCommandOf, command, since } from '../../declarations/command.js'
import { ACTION_VERSION, SOURCE_VERSION } from '../../declarations/command-versions.js'
import { count, flag, maybe, optional, text } from '../../declarations/field.js'
import { part } from '../../declarations/record.js'
import { SourceRun } from '../sources/entities.js'
import type { Import } from './entities.js'

/** The most parts per import, and the most steps per part. */
export const IMPORT_PARTS_MAX = 10_000
export const PART_STEPS_MAX = 250
/** The length limit for a part's `rows` and, separately, for its `steps`. */
export const PART_CHARACTERS_MAX = 512 * 1024
/** `about` is JSON that describes the import for display. */
export const ABOUT_BYTES_MAX = 64 * 1024
/** A cluster keeps this many applied imports, and as many previews, besides those of sources. The oldest idle one makes room. */
export const IMPORTS_MAX = 50
/** What a user's earlier imports may take beside a new one. The new one does not count, so the largest fits. */
export const USER_IMPORT_BYTES_MAX = 512 * 2 ** 20
/** What all imports may take together. */
export const IMPORTS_BYTES_MAX = 4 * 2 ** 30
/** An import that is still `filling` after this long was cut off. */
const FILLING_MS_MAX = 3_600_000

/** The size of all its parts, as the node that planned it announced. 0 for an import of an earlier release. */
export function importBytesOf({ about }: Pick<Import, 'about'>): number {
  const [, digits = 0] = /^\{"bytes":(\d{1,15})[,}]/.exec(about) ?? []
  return Number(digits)
}

export function isBeingUploaded({ state, createdMs }: Import, nowMs: number): boolean {
  return state === 'filling' && nowMs - createdMs < FILLING_MS_MAX
}

const target = { uid: text }
/** `rows` holds rows of the file, for display. `steps` is a JSON array of steps. */
const partContent = { rows: text, steps: text }

export const importCommands = {
  /** Stores the import with its first part, without applying anything. */
  'import.create': command(180, 7, 'update', {
    uid: text,
    /** The file name. */
    name: maybe(text),
    /** JSON for display. The ledger reads only `bytes`, which comes first; there, nodes of every version keep it. */
    about: text,
    partCount: count,
    stepCount: count,
    ...partContent,
    source: since(SOURCE_VERSION, optional(part(SourceRun))),
    rowCount: since(ACTION_VERSION, optional(count)),
    isCopy: since(ACTION_VERSION, optional(flag)),
  }),
  /** Adds the part with the number `part`, unless it already exists. */
  'import.fill': command(181, 7, 'update', { uid: text, part: count, ...partContent }),
  /** Starts the import. The leader runs its steps on the caller's behalf. */
  'import.apply': command(182, 7, 'update', target),
  /** Deletes what the import created and reverts what it changed, except for anything modified since. */
  'import.undo': command(183, 7, 'update', target),
  'import.delete': command(184, 7, 'update', target),
  /** Proposed by the leader to run the next steps. Does nothing if the import is no longer at this part and step. */
  'import.advance': command(185, 7, 'cluster', { uid: text, part: count, step: count }),
}

export type ImportsCommand = AnyCommandOf<typeof importCommands>
