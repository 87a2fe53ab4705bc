// Makes a backup without signing in, for the account that owns the data directory of a node on this machine.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Client, RefusedError } from '../../../client/index.js'
import { BACKUP_KEY_FILE, type BackupKeyFile } from '../../../lib/index.js'

/**
 * @param refusal the node's answer to a request without a token, which names its data directory
 * @returns a client that sends the node's backup key; null if this account cannot read the key
 */
export function clientWithBackupKey(client: Client, refusal: unknown): Client | null {
  const directory: unknown = refusal instanceof RefusedError && Object(refusal.body).data_dir
  const file = typeof directory === 'string' ? readKeyFile(directory) : null
  if (file === null) return null
  // A certificate proves who the server is. Without one, another account's server could have named the directory.
  if (client.server.startsWith('https:')) return client.withToken(file.key)
  return new Client({ servers: [`http://${file.address}`], token: file.key })
}

function readKeyFile(directory: string): BackupKeyFile | null {
  try {
    return JSON.parse(readFileSync(join(directory, BACKUP_KEY_FILE), 'utf8'))
  } catch {
    // The node's refusal says what to do.
    return null
  }
}
