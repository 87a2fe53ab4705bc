// Allows one process per data directory, using a lock that the kernel releases however the process exits.
import { join } from 'node:path'
import { Level } from 'level'

/** The directory is already locked, by another process or by this one. */
export class DirectoryInUseError extends Error {
  override readonly name = 'DirectoryInUseError'
  readonly code = 'directory-in-use'

  constructor(
    readonly directory: string,
    options: { readonly cause?: unknown } = {},
  ) {
    super(
      `The directory ${directory} is in use by another process. Stop that daemon first, or give this one a data directory of its own (--data-dir).`,
      options,
    )
  }
}

/** Matches LevelDB's corruption errors, as opposed to others such as a full disk. */
const DAMAGED = /^Corruption|No such file|^EEXIST/

/**
 * Node has no flock, so this borrows the fcntl lock of an empty LevelDB database, which is released on exit, crash or
 * SIGKILL. A PID file would not work: PIDs are reused, and in containers every daemon is PID 1.
 */
export class DirectoryLock {
  readonly #database: Level

  private constructor(database: Level) {
    this.#database = database
  }

  /**
   * The directory must exist.
   * @throws DirectoryInUseError, or a file system error
   */
  static async take(directory: string): Promise<DirectoryLock> {
    const folder = join(directory, 'lock')
    const database = new Level(folder)
    try {
      await database.open()
    } catch (error) {
      const cause = error instanceof Error ? error.cause : undefined
      if (cause instanceof Error && 'code' in cause && cause.code === 'LEVEL_LOCKED') {
        throw new DirectoryInUseError(directory, { cause })
      }
      const reason = cause instanceof Error ? cause.message : String(error)
      throw new Error(
        DAMAGED.test(reason)
          ? `The folder ${folder} is damaged (${reason}). It holds nothing important: delete it.`
          : `The data directory ${directory} cannot be locked: ${reason}.`,
        { cause: error },
      )
    }
    return new DirectoryLock(database)
  }

  async release(): Promise<void> {
    await this.#database.close()
  }
}
