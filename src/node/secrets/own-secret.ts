// A node without `secret_file` generates its own secret. It encrypts stored keys and passwords, so that backups never
// hold them in plaintext.
import { randomBytes } from 'node:crypto'
import { readFile, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import type { SecretFiles } from '../../config/index.js'
import { isMissingFile } from '../../lib/index.js'
import { OWN_SECRET_FILE, replaceFile } from '../../raft/index.js'
import type { SecretPair } from './node-secrets.js'

const SECRET_BYTES = 32

/** The secret in that data directory; null when there is none. */
export async function readOwnSecret(directory: string): Promise<string | null> {
  const path = join(directory, OWN_SECRET_FILE)
  let secret: string
  try {
    secret = (await readFile(path, 'utf8')).trim()
  } catch (error) {
    if (isMissingFile(error)) return null
    throw error
  }
  if (secret !== '') return secret
  throw new Error(
    `${path} is empty: put back the secret of this node, or delete the file to generate a new one. With a new secret, the mail password and webhook secrets, which the old one encrypted, must be set again.`,
  )
}

/** Returns the node's secret. If there is none, generates one and writes it to disk first. */
export async function readOrCreateOwnSecret(directory: string): Promise<string> {
  const existing = await readOwnSecret(directory)
  if (existing !== null) return existing
  const secret = randomBytes(SECRET_BYTES).toString('base64')
  await replaceFile(join(directory, OWN_SECRET_FILE), `${secret}\n`)
  return secret
}

/**
 * `ipam cluster init` makes the node's secret the cluster's. The copy here would outlast a change of the secret, and go
 * on opening the retired key for logins.
 */
export async function deleteCopyOfSecret(
  directory: string,
  { main, also }: SecretPair,
  files: SecretFiles,
): Promise<void> {
  const own = await readOwnSecret(directory)
  if (own === null || (own !== main && own !== also)) return
  const path = join(directory, OWN_SECRET_FILE)
  const copy = await stat(path)
  const paths = also === null ? [files.main] : [files.main, files.also]
  const configured = await Promise.all(paths.map(file => stat(file)))
  const isConfigured = configured.some(({ dev, ino }) => dev === copy.dev && ino === copy.ino)
  if (!isConfigured) await rm(path)
}
