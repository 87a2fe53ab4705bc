// /api/ips: allocate, reserve, release. A release first finds the address's occupant (allocation, reservation, hold or
// gateway) with a linearizable read, then targets it by id, so that it cannot release a newer allocation.

import { randomUUID } from 'node:crypto'
import {
  type Address,
  type Allocation,
  type Command,
  DEFAULT_VRF_ID,
  DEFAULT_VRF_NAME,
  formatAddress,
  isSingleAddress,
  type Reservation,
  reservationText,
} from '../../../../ledger/index.js'
import { expectResult, Refused } from '../../../../service/index.js'
import { ApiError } from '../../../answer/api-error.js'
import { answerWithEtag } from '../../../answer/etag-answers.js'
import type { Call } from '../../../call.js'
import { readNewFacts } from '../../../commands/address-facts.js'
import {
  type CommandResult,
  expectAllocation,
  replay,
  storedOutcome,
  submit,
} from '../../../commands/submit.js'
import { parseFutureTime } from '../../../request/dates.js'
import { ifMatchRevision } from '../../../request/request-headers.js'
import { defineRoute, type Route } from '../../../route.js'
import { addressNotInSubnetError, subnetToChange } from '../networks/subnet-lookup.js'
import {
  presentOccupant,
  presentReleased,
  presentReservation,
  presentUnreserved,
} from './address-presenter.js'
import { addressOf, canonicalAddress, canonicalOrNull } from './address-text.js'
import { IPS_PATH, SINGLE_IP_PATH, IPS_TAG as tag } from './ips.js'
import * as schemas from './ips-schemas.js'

const changedSchema = { schema: schemas.IpChanged }

const allocateIp = defineRoute({
  method: 'POST',
  paths: [`${IPS_PATH}/allocate`],
  id: 'allocateIp',
  tag,
  summary: 'Allocate an IP address of a subnet',
  description: 'To allocate an address that you have reserved, name it as ip_address.',
  permission: 'allocate',
  body: schemas.NewIp,
  example: { subnet_id: 5, hostname: 'server01', mac_address: '00:11:22:33:44:55' },
  sends: ['Location'],
  answers: { 200: { description: 'What was allocated.', ...changedSchema } },
  handle: async (call, { body }) => {
    const ip = canonicalOrNull('ip_address', body.ip_address)
    // Rejects a network outside the default VRF.
    await subnetToChange(call, body.subnet_id)
    const command = {
      type: 'allocation.create',
      networkId: body.subnet_id,
      place: ip === null ? { count: 1 } : { ip },
      hostname: body.hostname || null,
      description: body.description ?? null,
      tags: body.tags ?? [],
      ttlMs: null,
      facts: readNewFacts(body),
    } as const
    const submitted = await submit(call, command, body)
    const allocation = expectAllocation(submitted.result)
    const occupant = { kind: 'allocation', allocation } as const
    const entry = presentOccupant(call.view.reads, occupant)
    submitted.headers.push('Location', `${IPS_PATH}/${entry.ip_address}`)
    const message = localize(call, 'The IP address was allocated.', 'IP地址分配成功')
    return answerWithEtag(submitted, allocation, { ...entry, message })
  },
})

const reserveIp = defineRoute({
  method: 'PUT',
  paths: [`${SINGLE_IP_PATH}/reserve`],
  id: 'reserveIp',
  tag,
  summary: 'Reserve a free IP address',
  description: 'Reserved for you: nobody else can get it.',
  permission: 'allocate',
  conditional: true,
  body: schemas.IpReservation,
  bodyOptional: true,
  example: { reason: 'Printer' },
  answers: { 200: { description: 'The updated address.', ...changedSchema } },
  handle: async (call, { body }) => {
    const ip = canonicalAddress(addressOf(call))
    const { reserved_until: until } = body
    // Only a free address can be reserved, and it has no ETag, so If-Match can never match.
    if (ifMatchRevision(call) !== null)
      throw new ApiError(
        412,
        'revision-mismatch',
        `A free address has no entity tag: ${ip} has another or none.`,
      )
    const command = {
      type: 'reservation.create',
      uid: randomUUID(),
      vrf: DEFAULT_VRF_NAME,
      ip,
      reason: body.reason || null,
      expiresMs: until ? parseFutureTime('reserved_until', until, call.expiryAfterMs) : null,
    } as const
    const submitted = await submit(call, command, body)
    const { reservation } = expectResult(submitted.result, 'reservation')
    const entry = presentReservation(call.view.reads, reservation, reservation.first)
    const message = localize(call, 'The IP address was reserved.', 'IP地址保留成功')
    return answerWithEtag(submitted, reservation, { ...entry, message })
  },
})

const releaseIp = defineRoute({
  method: 'PUT',
  paths: [`${SINGLE_IP_PATH}/release`],
  id: 'releaseIp',
  tag,
  summary: 'Release an IP address',
  description:
    "Releases a single-address allocation, or your own reservation (admins: anyone's). An address in a range or block cannot be released on its own.",
  permission: 'release',
  conditional: true,
  body: schemas.IpRelease,
  bodyOptional: true,
  example: { reason: 'The printer is gone' },
  answers: { 200: { description: 'The updated address.', ...changedSchema } },
  handle: async (call, { body }) => {
    const [address, ifRevision] = [addressOf(call), ifMatchRevision(call)]
    const { result, headers } = await release(call, address, ifRevision, body)
    const entry =
      result.type === 'reservation'
        ? presentUnreserved(result.reservation)
        : presentReleased(call.view.reads, expectAllocation(result))
    const message = localize(call, 'The IP address was released.', 'IP地址释放成功')
    return { status: 200, body: JSON.stringify({ ...entry, message }), headers }
  },
})

type ReleaseBody = { readonly reason?: string | null }

/**
 * Always refused, as no allocation has this id. Only the ledger can keep a refusal under an Idempotency-Key, and without
 * one a retry would release whatever has been given the address since.
 */
const refusedRelease = { type: 'allocation.release', id: 0, ifRevision: null } as const

/** @throws Refused, ApiError 404, 422 */
async function release(
  call: Call,
  address: Address,
  ifRevision: number | null,
  body: ReleaseBody,
): Promise<CommandResult> {
  const mayBeRetry = call.header('idempotency-key') !== undefined
  await call.awaitLinearizableRead()
  const commandOrError = releaseCommandOrError(call, address, ifRevision, body.reason || null)
  if (commandOrError instanceof ApiError && !mayBeRetry) throw commandOrError
  try {
    if (!(commandOrError instanceof ApiError)) return await submit(call, commandOrError, body)
    // With nothing to release, this may be a retry of a release that succeeded.
    const stored = storedOutcome(call, body, 0)
    return stored === null ? await submit(call, refusedRelease, body) : replay(call, stored)
  } catch (error) {
    if (!(error instanceof Refused && isRefusedRelease(error))) throw error
    throw commandOrError instanceof ApiError ? commandOrError : notAllocated(address)
  }
}

function isRefusedRelease({ refusal }: Refused): boolean {
  return refusal.code === 'allocation-not-found' && refusal.id === refusedRelease.id
}

/** @returns the release command, or an error if there is nothing to release */
function releaseCommandOrError(
  call: Call,
  address: Address,
  ifRevision: number | null,
  reason: string | null,
): Command | ApiError {
  const { network, occupant } = call.view.reads.plan.useOf(DEFAULT_VRF_ID, address)
  if (occupant === null)
    return network === null ? addressNotInSubnetError(address) : notAllocated(address)
  switch (occupant.kind) {
    case 'gateway':
      return releaseError(
        address,
        'ip-is-gateway',
        `it is the gateway of subnet ${occupant.network.id}`,
      )
    case 'hold':
      return releaseError(address, 'ip-held', 'it was released and is still on hold')
    case 'reservation': {
      const { reservation } = occupant
      if (!isSingleAddress(reservation)) return inReservedRangeError(address, reservation)
      return { type: 'reservation.cancel', id: reservation.id, ifRevision, reason }
    }
    case 'allocation': {
      const { id, kind, first, last } = occupant.allocation
      if (kind === 'block' || first !== last) return inRangeError(address, occupant.allocation)
      const reasonField = reason === null ? {} : { reason }
      return { type: 'allocation.release', id, ifRevision, ...reasonField }
    }
  }
}

function inRangeError(address: Address, { id, family, first, last }: Allocation): ApiError {
  const [from, to] = [formatAddress(family, first), formatAddress(family, last)]
  const why = `it is part of the range ${from} to ${to}, which belongs to allocation ${id}`
  const fields = { allocation_id: id, ip_address: from, end_ip_address: to }
  return releaseError(address, 'ip-in-range', why, fields)
}

function inReservedRangeError(address: Address, reservation: Reservation): ApiError {
  const why = `it is part of ${reservationText(reservation)}, which is reserved as a whole`
  return releaseError(address, 'ip-in-range', why, { reservation_id: reservation.id })
}

function notAllocated(address: Address): ApiError {
  return releaseError(address, 'ip-not-allocated', 'it is neither allocated nor reserved')
}

function releaseError(address: Address, reason: string, why: string, fields = {}): ApiError {
  return new ApiError(
    422,
    reason,
    `Address ${canonicalAddress(address)} is not released: ${why}.`,
    fields,
  )
}

function localize({ language }: Call, en: string, zh: string): string {
  return language === 'zh' ? zh : en
}

export const ipWriteRoutes: readonly Route[] = [allocateIp, reserveIp, releaseIp]
