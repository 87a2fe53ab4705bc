// Finds out what the undo of an import would leave in place, by running it on a copy of the state.
import { grantList } from '../../import/index.js'
import { type Import, importBytesOf, type KeptRow } from '../../ledger/index.js'
import { NoRoomError } from '../../store/index.js'
import type { Access } from '../access.js'
import { startRehearsal } from '../previews/start-rehearsal.js'
import { Refused, ServiceRefused } from '../refusals.js'
import { roomToRehearse } from './disk-space.js'
import { movedCloudReservations } from './moved-reservations.js'
import { rehearsalTermsOf } from './rehearse.js'

/** They may be sent in a header, whose size proxies limit. */
const WARNINGS_SHOWN_MAX = 8

/** @throws Refused as the undo would be, ServiceRefused no-room-for-import, or the signal's reason */
export async function rehearseUndo(
  access: Access,
  stored: Import,
  signal: AbortSignal,
): Promise<readonly KeptRow[]> {
  const { service } = access
  const { uid, state } = stored
  if (state === 'filling' || state === 'planned' || state === 'applying')
    throw new Refused({ code: 'import-state', uid, state })
  await access.requireSafeForInventory({ type: 'import.undo', uid })
  const room = { bytesMax: await roomToRehearse(service, 0), growthBytes: importBytesOf(stored) }
  const terms = { ...rehearsalTermsOf(access), undoOf: uid }
  try {
    const rehearsal = await startRehearsal(access, terms, room, signal)
    await rehearsal.close()
    const ids = rehearsal.endedGrantIds
    if (ids.length > 0)
      access.warn([{ code: 'grants-end', count: ids.length, names: grantList(ids) }])
    const others = rehearsal.warnings.filter(
      ({ code }) => code !== 'grants-end' && code !== 'grants-shrink',
    )
    access.warn(others.slice(0, WARNINGS_SHOWN_MAX))
    if (others.length > WARNINGS_SHOWN_MAX) access.warn([{ code: 'too-many-warnings' }])
    const moved = await movedCloudReservations(access, stored)
    return rehearsal.kept.filter(
      ([row, why]) => why.code !== 'revision-mismatch' || !moved.has(row),
    )
  } catch (error) {
    if (!(error instanceof NoRoomError)) throw error
    throw new ServiceRefused({ code: 'no-room-for-import', nodeId: service.cluster.nodeId })
  }
}
