// Lets the account that owns the data directory make a backup without signing in. That account can read the database
// anyway, and proves who it is by sending a key that the node has written into the directory.
import { randomBytes, timingSafeEqual } from 'node:crypto'
import { isIPv6 } from 'node:net'
import { join, resolve } from 'node:path'
import {
  BACKUP_KEY_FILE,
  type BackupKeyFile,
  poolTurns,
  replaceFileAsync,
} from '../../lib/index.js'
import { ApiError } from '../answer/api-error.js'
import type { Call } from '../call.js'
import { unauthorized } from './token-errors.js'

/** The key lasts only as long as the process, so a program that takes over the port of a stopped node gains nothing. */
export class BackupKey {
  readonly #key = randomBytes(32).toString('base64url')

  matches(token: string | null): boolean {
    const sent = Buffer.from(token ?? '')
    const key = Buffer.from(this.#key)
    return sent.length === key.length && timingSafeEqual(sent, key)
  }

  writeTo(directory: string, address: string): Promise<void> {
    const content: BackupKeyFile = { key: this.#key, address }
    const path = join(directory, BACKUP_KEY_FILE)
    return poolTurns.files.run(() => replaceFileAsync(path, JSON.stringify(content), 0o600))
  }
}

/** Writes the key file. @returns the refusal for a local client without a token, which says where the file is */
export async function askForBackupKey({ app, request }: Call): Promise<ApiError> {
  const { dataDirectory } = app.options
  if (dataDirectory === null) return unauthorized('admin')
  const directory = resolve(dataDirectory)
  const { localAddress = '', localPort } = request.socket
  const host = isIPv6(localAddress) ? `[${localAddress}]` : localAddress
  try {
    await app.backupKey.writeTo(directory, `${host}:${localPort}`)
  } catch (error) {
    app.log.warn({ error }, 'the key for backups without sign-in could not be written')
    return unauthorized('admin')
  }
  return new ApiError(
    401,
    'unauthorized',
    `A backup contains password hashes, so it needs an admin's token. Sign in with ipam login, or run ipam backup as the account that owns ${directory}.`,
    { permission: 'admin', data_dir: directory },
  )
}
