// Converts between the UUIDs of /ipam and the internal numeric ids (see src/lib/uuids.ts).
import type { HistoryPosition } from '../../ledger/index.js'
import { deliveryUuid, idFromUuid, type UuidKind, uuidFromId } from '../../lib/index.js'
import { ApiError } from '../answer/api-error.js'
import type { Call } from '../call.js'

export type { UuidKind } from '../../lib/index.js'

/** @param id 1 to 2^48 - 1 */
export function uuidOf(call: Call, kind: UuidKind, id: number): string {
  return uuidFromId(idSpaceOf(call), kind, id)
}

/** @returns null unless the text is a UUID of this kind from this cluster */
export function internalIdOf(call: Call, kind: UuidKind, text: string): number | null {
  return idFromUuid(idSpaceOf(call), kind, text)
}

/** The delivery id shared by all attempts to send one event to one webhook. */
export function deliveryUuidOf(call: Call, webhookId: number, position: HistoryPosition): string {
  return deliveryUuid(idSpaceOf(call), webhookId, position)
}

/** The namespace of the UUIDs: the original cluster's UUID, so that they survive a restore. */
function idSpaceOf({ view }: Call): string {
  const cluster = view.reads.cluster()
  return cluster?.idSpace ?? cluster?.clusterUuid ?? ''
}

export function userIdText(userId: number | null): string | null {
  return userId === null ? null : `user_${userId}`
}

export type ResourceName = 'Share' | 'Filter' | 'Notification' | 'Rule' | 'Webhook' | 'Job'

export function notFound(noun: ResourceName, text: string): ApiError {
  return new ApiError(404, 'personal-not-found', `${noun} not found: ${text.slice(0, 100)}.`)
}
