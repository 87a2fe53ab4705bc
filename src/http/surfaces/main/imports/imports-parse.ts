// Parses an upload in a child process, and limits how many of those run at once.

import { FileRefused, LastReading, readInProcess } from '../../../../import/index.js'
import { readNameAddresses, zonesSeenBy } from '../../../../service/index.js'
import { ApiError } from '../../../answer/api-error.js'
import type { App } from '../../../app.js'
import type { Call } from '../../../call.js'
import { whenClientGone } from '../../../call-signal.js'
import type { Upload } from './imports-upload.js'

/** Maximum number of files parsed at once. Each needs its own process and memory. */
const CONCURRENT_PARSES_MAX = 2
const lastReadings = new WeakMap<App, LastReading>()

/** Limits concurrent parsing; `app.importsBeingParsed` counts the files being parsed now. @throws ApiError 422, 429 */
export async function withParseSlot<Result>(
  app: App,
  work: () => Promise<Result>,
): Promise<Result> {
  if (app.importsBeingParsed >= CONCURRENT_PARSES_MAX)
    throw new ApiError(
      429,
      'import-under-way',
      'This node is reading other files; try again in a moment.',
      {},
      ['Retry-After', '2'],
    )
  app.importsBeingParsed++
  try {
    return await work()
  } catch (error) {
    if (error instanceof FileRefused)
      throw new ApiError(422, error.reason, error.message, error.field && { field: error.field })
    throw error
  } finally {
    app.importsBeingParsed--
  }
}

/** Call `awaitRead` first. The state is read again afterwards, because parsing may take long. @throws FileRefused */
export async function parseUpload(call: Call, upload: Upload): ReturnType<typeof readInProcess> {
  const { content, choices, options } = upload
  const { rights } = call.access
  const zonesHere = zonesSeenBy(call.access)
    .filter(({ id }) => rights?.allows('manage', { zoneId: id }) ?? true)
    .map(zone => zone.name)
  // A source's listing says what should exist, so it counts as a whole, like a file to restore from.
  const ignoresStamps = upload.requested.restore === true || choices.source !== null
  const clusterUuid = ignoresStamps ? null : (call.view.reads.cluster()?.clusterUuid ?? '')
  const allChoices = { ...choices, zonesHere, clusterUuid }
  const last = lastReadings.getOrInsertComputed(call.app, () => new LastReading())
  const file = await readInProcess(content, allChoices, whenClientGone(call), {
    openReader: call.access.service.openReader,
    included: upload.included,
    reuse: { last, owner: call.access.callerKey },
    lookUp: async names => {
      await call.awaitRead()
      return readNameAddresses(call.access, options.vrf, names)
    },
  })
  await call.awaitRead()
  return file
}
