// The error for a file that cannot be imported at all, with a user-facing message.
import type { Choices } from './choices.js'

export type FileFault =
  | 'file-empty'
  | 'file-too-large'
  | 'file-not-readable'
  | 'file-encrypted'
  /** Its format was not recognized. */
  | 'file-unknown'
  /** Parsing it timed out. */
  | 'file-too-slow'

export class FileRefused extends Error {
  override readonly name = 'FileRefused'
  constructor(
    readonly reason: FileFault,
    message: string,
    /** The choice that may make the file readable. */
    readonly field?: 'origin',
  ) {
    super(message)
  }
}

/** A refusal whose message begins with the row that caused it. */
export class RowRefused extends FileRefused {
  /** @param rest what follows the row's name, such as ` has too much text.` */
  constructor(
    reason: FileFault,
    readonly row: number,
    readonly rest: string,
  ) {
    super(reason, rowName(row) + rest)
  }
}

/** A well-formed list without entries. Clients of imports without a source rely on the code `file-unknown`. */
export class EmptyList extends FileRefused {
  constructor({ source }: Pick<Choices, 'source'>, message: string) {
    super(source === null ? 'file-unknown' : 'file-empty', message)
  }
}

export function rowName(row: number): string {
  return `Row ${row}`
}

/** @param what completes "The file …", e.g. `has more than 10 rows` */
export function tooLarge(what: string): FileRefused {
  return new FileRefused('file-too-large', `The file ${what}; send it in parts.`)
}
