// What `ipam source` and `ipam import --source` share: the name of a source, and the message of an older cluster.
import { RefusedError } from '../../../client/index.js'
import { isUnknownPath } from '../../api.js'
import { CommandError, exitCodes } from '../../errors.js'
import { nonEmpty, refuseArgument } from '../../parse.js'

/** The server checks the name. These are the names that would change the request's path instead of reaching it. */
export function sourceName(text: string): string {
  if (/^\.+$/.test(nonEmpty(text))) refuseArgument('A name must begin with a letter or digit.')
  return text
}

export function entriesText(count: number): string {
  return `${count} ${count === 1 ? 'entry' : 'entries'}`
}

/** Rethrows, and names the cause if a node is too old or the upgrade is held. */
export function explainUnfinishedUpgrade(error: unknown): never {
  if (!(error instanceof RefusedError)) throw error
  const isUpgrading = error.reason === 'version-gate' || error.reason === 'not-understood'
  if (!isUpgrading && !isUnknownPath(error)) throw error
  const cause = isUpgrading
    ? error.message
    : 'The node that answered is too old. Nothing was changed; ipam cluster status shows the versions.'
  throw new CommandError(
    `sources are available once the upgrade of every node is finished. ${cause}`,
    exitCodes.refused,
  )
}
