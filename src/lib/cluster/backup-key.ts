// The file through which a node gives its backup key to the account that owns its data directory.

/** The name is fixed, so that a server cannot make the CLI read and send another file. */
export const BACKUP_KEY_FILE = '.backup-key'

export type BackupKeyFile = {
  readonly key: string
  /** The node's own address and port. Over plain HTTP, the key must be sent nowhere else. */
  readonly address: string
}
