// Rules for new passwords, following NIST SP 800-63B, 5.1.1.2: length limits, but no composition rules.
import { because, type Reason } from '../lib/index.js'

/** Both limits count code points after normalization. */
export const PASSWORD_CHARS_MIN = 8
export const PASSWORD_CHARS_MAX = 128
/** In UTF-16 code units, before normalization. Longer input is rejected without any processing. */
export const PASSWORD_UNITS_MAX = 512

export type PasswordProblem =
  | 'too-short'
  | 'too-long'
  | 'is-user-name'
  | 'one-character'
  /** Contains a lone surrogate, which UTF-8 cannot encode. */
  | 'not-text'

/** The reason for each problem, to be embedded in an error message. */
export const passwordProblemMessages: { readonly [R in PasswordProblem]: Reason } = {
  'too-short': because('password-min', { min: PASSWORD_CHARS_MIN }),
  'too-long': because('password-max', { max: PASSWORD_CHARS_MAX }),
  'is-user-name': because('password-is-name'),
  'one-character': because('password-repeats'),
  'not-text': because('password-unicode'),
}

/** Returns why a new password is unacceptable, or null if it is fine. */
export function findPasswordProblem(password: string, username: string): PasswordProblem | null {
  if (password.length > PASSWORD_UNITS_MAX) return 'too-long'
  if (/\p{Surrogate}/u.test(password)) return 'not-text'
  const characters = [...normalizePassword(password)]
  if (characters.length < PASSWORD_CHARS_MIN) return 'too-short'
  if (characters.length > PASSWORD_CHARS_MAX) return 'too-long'
  if (equalsUsername(password, username)) return 'is-user-name'
  return new Set(characters).size === 1 ? 'one-character' : null
}

/** The form that is hashed: NFKC, as SP 800-63B recommends for non-ASCII passwords. */
export function normalizePassword(password: string): string {
  return password.normalize('NFKC')
}

function equalsUsername(password: string, username: string): boolean {
  return normalizePassword(password).toLowerCase() === normalizePassword(username).toLowerCase()
}
