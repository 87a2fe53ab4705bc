// Recognises the responses of a cluster that cannot have non-voting nodes yet.
import { RefusedError } from '../client/index.js'
import { isUnknownParameter, isUnknownPath } from './api.js'
import { CommandError, exitCodes } from './errors.js'

/**
 * An unfinished upgrade is reported with status 503, but can last for days, so the request must not be retried.
 * @throws CommandError if `error` means that a node is too old or the upgrade is held
 */
export function failIfNonVotersUnsupported(error: unknown): void {
  if (!(error instanceof RefusedError)) return
  const isOldServer = isUnknownParameter(error, 'voting') || isUnknownPath(error)
  const isUpgrading = error.reason === 'version-gate' || error.reason === 'not-understood'
  if (!isOldServer && !isUpgrading) return
  const cause = isOldServer
    ? 'The node that answered is too old. Nothing was changed; ipam cluster status shows the versions.'
    : error.message
  throw new CommandError(
    `non-voting nodes require release 1.5.0 or later on every node, and no upgrade hold. ${cause}`,
    exitCodes.refused,
  )
}
