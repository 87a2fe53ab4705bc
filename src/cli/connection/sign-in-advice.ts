// What to tell a user whose request was refused with 401.
import type { RefusedError } from '../../client/index.js'
import type { ProcessIo } from '../context.js'
import { readProfiles } from './profiles.js'

/** The token of `ipam login` that a command has sent. */
export type SavedLogin = {
  /** The value of --profile, if it was given. */
  readonly profile: string | null
  readonly user: string | null
}

/** The server keeps nothing of a token that has ended, so only the CLI knows that the token was a login. */
export function signInAdvice(error: RefusedError, login: SavedLogin | null, io: ProcessIo): string {
  if (login === null) return 'sign in with: ipam login\n'
  const { environment, stderr } = io
  const profile =
    login.profile ?? environment.IPAM_PROFILE ?? readProfiles(environment, stderr).current
  const cure = `sign in again with: ipam login ${profile} (add --browser for single sign-on)\n`
  if (error.reason !== 'token-invalid') return cure
  const owner = login.user === null ? '' : ` of ${login.user}`
  return `The saved login${owner} has ended: the password was changed, the user was deactivated, or the token has expired or was revoked. A job should use a token from ipam token create, which outlasts a new password.\n${cure}`
}
