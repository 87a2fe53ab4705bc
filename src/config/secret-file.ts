// Reads the secret that all nodes of a cluster share.
import { readFileSync } from 'node:fs'
import { pathExists } from '../lib/index.js'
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
  return readSecretFrom(path, 'secret_file')
}

export type SecretFiles = { readonly main: string; readonly also: string }

/** @returns null without `secret_file` @throws ConfigError */
export function secretFilesOf(values: {
  readonly secret_file?: unknown
  readonly secret_also_file?: unknown
}): SecretFiles | null {
  const { secret_file: main, secret_also_file: also } = values
  if (typeof main === 'string')
    return { main, also: typeof also === 'string' ? also : `${main}.also` }
  if (typeof also === 'string') throw new ConfigError('secret_also_file needs secret_file')
  return null
}

/** @returns null if the file does not exist @throws ConfigError if it is unreadable or too short */
export function readSecondSecret({ also }: SecretFiles): string | null {
  return pathExists(also) ? readSecretFrom(also, 'secret_also_file') : null
}

function readSecretFrom(path: string, option: string): string {
  const secret = readText(path, option).trim()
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
