// The error for a file that is not a valid backup.

export class BackupDamagedError extends Error {
  override readonly name = 'BackupDamagedError'

  /** @param message a full sentence that says where in the file the problem is */
  constructor(
    readonly code: 'no-backup' | 'format-unknown' | 'truncated' | 'damaged',
    message: string,
  ) {
    super(message)
  }
}
