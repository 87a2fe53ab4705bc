// Servers and tokens that `ipam login` keeps: several profiles in one file that only its owner can read.
import { mkdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { replaceFile } from '../../lib/index.js'
import type { Environment } from '../context.js'
import { CommandError, exitCodes, UsageError } from '../errors.js'

export type Profile = {
  readonly servers: readonly string[]
  readonly token: string
  /** The id used to revoke the token; null if `ipam login` did not create it. */
  readonly token_id: string | null
  readonly user: string | null
  /** Path of the trusted CA certificates. */
  readonly ca: string | null
  /** URLs of the cluster's members, the one that answered last first. Absent behind a balancer. */
  readonly members?: readonly string[]
  /** The cluster that they belong to. */
  readonly cluster_uuid?: string
}

export type Profiles = {
  /** Used when none is named. */
  readonly current: string | null
  readonly profiles: { readonly [name: string]: Profile }
}

const NO_PROFILES: Profiles = { current: null, profiles: {} }
const MODE_GROUP_AND_OTHERS = 0o077

/** Follows the XDG Base Directory Specification; null if there is no home directory. */
export function profilesPath({ XDG_CONFIG_HOME, HOME }: Environment): string | null {
  const folder = XDG_CONFIG_HOME || (HOME ? join(HOME, '.config') : null)
  return folder === null ? null : join(folder, 'ipam', 'profiles.json')
}

/** @param warn called if other users can read the tokens @throws CommandError if the file is corrupt */
export function readProfiles(environment: Environment, warn: (text: string) => void): Profiles {
  const path = profilesPath(environment)
  if (path === null) return NO_PROFILES
  let text: string
  try {
    text = readFileSync(path, 'utf8')
    if ((statSync(path).mode & MODE_GROUP_AND_OTHERS) !== 0)
      warn(`warning: others can read the tokens in ${path}: chmod 600 ${path}\n`)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return NO_PROFILES
    throw new CommandError(`the profiles cannot be read: ${(error as Error).message}`, 1)
  }
  try {
    return validateProfiles(JSON.parse(text))
  } catch {
    const advice = 'fix it, or delete it and sign in again'
    throw new CommandError(`${path} is damaged: ${advice}`, exitCodes.refused)
  }
}

export function writeProfiles(environment: Environment, profiles: Profiles): string {
  const path = profilesPath(environment)
  if (path === null) throw new CommandError('there is no HOME to keep a profile in', 1)
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 })
  replaceFile(path, `${JSON.stringify(profiles, null, 2)}\n`, { mode: 0o600 })
  return path
}

/** @param name null = the current profile @throws UsageError if the named profile does not exist */
export function pickProfile({ current, profiles }: Profiles, name: string | null): Profile | null {
  const chosen = name ?? current
  const found = chosen !== null && Object.hasOwn(profiles, chosen) ? profiles[chosen] : undefined
  if (found !== undefined) return found
  if (name === null) return null
  const known = Object.keys(profiles).join(', ') || 'none yet: ipam login makes one'
  throw new UsageError(`there is no profile ${name}; available: ${known}`)
}

function validateProfiles(value: Profiles): Profiles {
  for (const { servers, token, members = [] } of Object.values(value.profiles)) {
    if (!Array.isArray(servers) || !Array.isArray(members) || typeof token !== 'string')
      throw new Error('not a profile')
  }
  return { current: value.current ?? null, profiles: value.profiles }
}
