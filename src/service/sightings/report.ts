// Takes a report of a scanner or a DHCP server, and writes only what is worth recording.
import {
  type Command,
  hasMac,
  isWorthRecording,
  parseAddress,
  placeOfNetwork,
  SIGHTINGS_PER_COMMAND,
} from '../../ledger/index.js'
import { requireManage } from '../access/ownership.js'
import type { Access } from '../access.js'
import { expectResult, Refused, resultOf } from '../refusals.js'
import { visitInSlices } from '../time-slicer.js'

/** Addresses and MACs are in their canonical form. It may have any number of sightings. */
type Report = Omit<Command<'sightings.record'>, 'type'>
type Device = Report['sightings'][number] & { readonly networkId: number }

type Receipt = {
  readonly written: number
  /** Outside every network that the caller manages. Hidden and missing networks count alike. */
  readonly ignored: number
  readonly reserved: readonly Device[]
  readonly otherMacs: readonly (Device & { readonly expected: string })[]
}

/** A failure may leave a part written; the report can be sent again. @throws GatewayError, Refused */
export async function reportSightings(access: Access, report: Report): Promise<Receipt> {
  const { vrf } = report
  const vrfId = (await access.read()).reads.vrfNamed(vrf)?.id
  requireManage(access)
  if (vrfId === undefined) throw new Refused({ code: 'vrf-not-found', vrf })
  const { due, ...found } = await compare(access, vrfId, report)
  let { ignored } = found
  let written = 0
  const reserved: Device[] = []
  do {
    const part = due.splice(0, SIGHTINGS_PER_COMMAND)
    // Last, or addresses would be silent until their sightings are in.
    const scanned = due.length === 0 ? report.scanned : []
    if (part.length + scanned.length === 0) break
    const sightings = part.map(({ ip, mac, source }) => ({ ip, mac, source }))
    const outcome = await access.submit({ type: 'sightings.record', vrf, sightings, scanned }, null)
    const result = expectResult(resultOf(outcome), 'sightings')
    written += result.recorded
    ignored += result.ignored
    const unlisted = new Set(result.reserved)
    reserved.push(...part.filter(({ ip }) => unlisted.delete(ip)))
  } while (due.length > 0)
  return { written, ignored, reserved, otherMacs: found.otherMacs }
}

async function compare(access: Access, vrfId: number, { sightings }: Report) {
  const due: Device[] = []
  const otherMacs: Receipt['otherMacs'][number][] = []
  let ignored = 0
  const [{ rights }, nowMs] = [access, access.service.nowMs()]
  await visitInSlices(access, sightings, sighting => {
    const { reads } = access.view
    const address = parseAddress(sighting.ip)
    const { network, occupant } = address ? reads.plan.useOf(vrfId, address) : {}
    if (!address || !network || rights?.allows('manage', placeOfNetwork(network)) === false) {
      ignored += 1
      return
    }
    const device = { ...sighting, networkId: network.id }
    if (isWorthRecording(reads, vrfId, { ...sighting, address }, nowMs)) due.push(device)
    const isSingle = occupant?.kind === 'allocation' && occupant.allocation.kind === 'address'
    const expected = isSingle && occupant.allocation.details?.mac
    if (expected && device.mac !== null && !hasMac(occupant.allocation, device.mac))
      otherMacs.push({ ...device, expected })
  })
  return { due, ignored, otherMacs }
}
