// The error for a file that cannot be imported at all, with a user-facing message.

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

/** @param what completes "The file …", e.g. `has more than 10 rows` */
export function tooLarge(what: string): FileRefused {
  return new FileRefused('file-too-large', `The file ${what}; send it in parts.`)
}
