// Reads the secret that all nodes of a cluster share.
import { readFileSync } from 'node:fs'
import { ConfigError } from './values.js'

const SECRET_CHARACTERS_MIN = 16

/**
 * @param needed whether the node has peers
 * @throws ConfigError if the secret is needed but missing, or is unreadable or too short
 */
export function readSecret(path: string | null, needed: boolean): string | null {
  if (path === null) {
    if (!needed) return null
    throw new ConfigError(
      'secret_file is needed because this node has peers: a file with 16 characters or more, the same on every node',
    )
  }
  const secret = readText(path, 'secret_file').trim()
  if (secret.length >= SECRET_CHARACTERS_MIN) return secret
  throw new ConfigError(
    `the secret in ${path} is too short: ${SECRET_CHARACTERS_MIN} characters or more are needed`,
  )
}

export function readText(path: string, option: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch (error) {
    throw new ConfigError(`cannot read ${option} ${path}: ${(error as Error).message}`)
  }
}
