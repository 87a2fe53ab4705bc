// The password of a new cluster's first admin: supplied or generated, never a well-known default.
import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import {
  findPasswordProblem,
  PASSWORD_UNITS_MAX,
  passwordProblemMessages,
} from './password-rules.js'
import { type RandomBytes, randomText } from './random.js'

export const FIRST_ADMIN_NAME = 'admin'
export const FIRST_ADMIN_VARIABLE = 'IPAM_ADMIN_PASSWORD'
/** Omits look-alikes (0 O o, 1 I l i, 2 Z, 5 S, 8 B). 20 of these 49 characters give 112 bits. */
const ALPHABET = '34679ACDEFGHJKLMNPQRTUVWXYabcdefghjkmnpqrstuvwxyz'
const GENERATED_CHARS = 20
/** Enough for the longest allowed password (PASSWORD_UNITS_MAX UTF-16 code units) in UTF-8, plus a newline. */
const FILE_BYTES_MAX = PASSWORD_UNITS_MAX * 4
/** World-readable or world-writable. */
const MODE_OTHERS = 0o006

export type FirstAdminPassword = {
  readonly password: string
  /** A generated password must be printed once, as nobody knows it yet. */
  readonly generated: boolean
  /** A full sentence for the log. */
  readonly warning: string | null
}

export type FirstAdminSources = {
  readonly environment: Readonly<Record<string, string | undefined>>
  /** Path of the password file, or null. The environment variable takes precedence. */
  readonly file: string | null
}

/** The supplied password is unusable. The message names its source, never the password. */
export class FirstAdminError extends Error {
  override readonly name = 'FirstAdminError'

  constructor(
    readonly code: 'file-unreadable' | 'password-refused',
    message: string,
    options?: { readonly cause: unknown },
  ) {
    super(message, options)
  }
}

/** An empty variable counts as unset, since Compose passes unset variables that way. @throws FirstAdminError */
export function firstAdminPassword(
  sources: FirstAdminSources,
  random: RandomBytes,
): FirstAdminPassword {
  const supplied = sources.environment[FIRST_ADMIN_VARIABLE] ?? ''
  if (supplied !== '')
    return validatePassword({ password: supplied, warning: null }, FIRST_ADMIN_VARIABLE)
  if (sources.file !== null) return validatePassword(readPasswordFile(sources.file), sources.file)
  const password = randomText(random, ALPHABET, GENERATED_CHARS)
  return { password, generated: true, warning: null }
}

type SuppliedPassword = Pick<FirstAdminPassword, 'password' | 'warning'>

function validatePassword(supplied: SuppliedPassword, source: string): FirstAdminPassword {
  const reason = findPasswordProblem(supplied.password, FIRST_ADMIN_NAME)
  if (reason === null) return { ...supplied, generated: false }
  throw new FirstAdminError(
    'password-refused',
    `The first admin's password from ${source} is refused: ${passwordProblemMessages[reason].text}.`,
  )
}

/** Strips one trailing newline, which editors tend to add. */
function readPasswordFile(path: string): SuppliedPassword {
  try {
    const { text, mode } = readFileStart(path)
    return {
      password: text.replace(/\r?\n$/, ''),
      warning: (mode & MODE_OTHERS) === 0 ? null : worldReadableWarning(path),
    }
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException
    throw new FirstAdminError(
      'file-unreadable',
      `The file with the first admin's password, ${path}, cannot be read (${code}).`,
      { cause },
    )
  }
}

function worldReadableWarning(path: string): string {
  return `The file with the first admin's password, ${path}, is open to every user of this machine; chmod 600 it, or delete it now.`
}

/** Reads at most FILE_BYTES_MAX. A password that is cut off here is still over the length limit, so it is refused. */
function readFileStart(path: string): { readonly text: string; readonly mode: number } {
  const descriptor = openSync(path, 'r')
  try {
    const buffer = Buffer.alloc(FILE_BYTES_MAX)
    const bytes = buffer.subarray(0, readSync(descriptor, buffer))
    const text = new TextDecoder('utf-8', { fatal: true }).decode(bytes)
    return { text, mode: fstatSync(descriptor).mode }
  } finally {
    closeSync(descriptor)
  }
}
