// The format of encrypted ("sealed") secrets. The ledger never decrypts them; it needs the format only for length
// limits and to choose the command version.
import type { Command } from './commands.js'
import { command } from './records/command.js'
import { oneOf, text } from './records/field.js'
import { secretKinds } from './records/names.js'

/** The number is the format version. */
export const SEALED_PREFIX = 'sealed.1.'

/** Length after encryption: the prefix, then nonce (12 bytes), dot, ciphertext and tag (16 bytes) in base64url. */
export function sealedLength(plaintextBytes: number): number {
  return SEALED_PREFIX.length + base64Length(12) + 1 + base64Length(plaintextBytes + 16)
}

export function isSealed(text: string): boolean {
  return text.startsWith(SEALED_PREFIX)
}

export const sealingCommands = {
  /**
   * Proposed by the leader to re-encrypt a value with the cluster's secret, if it was plaintext or encrypted with one
   * node's secret. Users see no change, so it is not recorded in history.
   */
  // 170 is the command's code in the log, and 7 the command version that introduced it.
  'secret.seal': command(170, 7, {
    what: oneOf(secretKinds),
    /**
     * The id of the signing key or webhook. For the mail password, the revision at which it was set; for a TSIG key,
     * its zone's id and revision with a space between.
     */
    id: text,
    sealed: text,
  }),
}

export function hasSealedSecret(command: Command): boolean {
  switch (command.type) {
    case 'signing-key.rotate':
    case 'webhook.create':
      return isSealed(command.secret)
    case 'settings.update':
      return isSealed(command.set.smtpPassword ?? '')
    default:
      return false
  }
}

/** Without padding. */
function base64Length(bytes: number): number {
  return Math.ceil((bytes * 4) / 3)
}
