// Copies the state for a backup. While a rollback is possible, the copy gets the schema of the older release.
import { COMMAND_VERSION } from '../../../../ledger/index.js'
import { PREVIOUS_RELEASE, type Release } from '../../../../lib/index.js'
import { NoRoomError, SCHEMA_VERSION, type Service } from '../../../../service/index.js'
import { ApiError } from '../../../answer/api-error.js'
import { headerJson } from '../../../answer/header-json.js'
import type { Call } from '../../../call.js'
import { WARNINGS_HEADER } from '../../../warnings/warnings.js'

type BackupCopy = {
  readonly snapshot: Awaited<ReturnType<Service['takeSnapshot']>>
  /** Additional response headers, as names and values. */
  readonly headers: readonly string[]
}

/** @throws ApiError 507 */
export async function copyForBackup(call: Call): Promise<BackupCopy> {
  const { app, access, request } = call
  // Copying a large state can take longer than a connection may otherwise be idle.
  request.socket.setTimeout(0)
  try {
    if (canRollBack(call) && PREVIOUS_RELEASE.schema < SCHEMA_VERSION)
      return await copyForRelease(call, PREVIOUS_RELEASE)
    return { snapshot: await app.service.takeSnapshot(access.revision), headers: [] }
  } catch (error) {
    if (!(error instanceof NoRoomError)) throw error
    throw new ApiError(507, 'no-room', `${error.message} Ask another node, or free up disk space.`)
  } finally {
    request.socket.setTimeout(app.options.socketIdleTimeoutMs)
  }
}

/** The command version decides, because a partly upgraded cluster can be rolled back even without an upgrade hold. */
function canRollBack({ view }: Call): boolean {
  return (view.reads.cluster()?.commandVersion ?? COMMAND_VERSION) < COMMAND_VERSION
}

/** Falls back to an unconverted copy, which is better than no backup. */
async function copyForRelease(call: Call, release: Release): Promise<BackupCopy> {
  const { app, access, requestId } = call
  try {
    return { snapshot: await app.service.takeConvertedSnapshot(release), headers: [] }
  } catch (error) {
    const snapshot = await app.service.takeSnapshot(access.revision)
    const details = { release: release.version, cause: (error as Error).message }
    const message = `This backup is complete, but ipam ${release.version} cannot restore it after a rollback. Make another backup, or restore this one with the node's current release and then run ipam downgrade. The conversion failed: ${details.cause}`
    app.log.warn({ requestId, ...details }, 'a backup could not be converted for the older release')
    const warning = { code: 'backup-not-converted', message, details }
    return { snapshot, headers: [WARNINGS_HEADER, headerJson([warning])] }
  }
}
