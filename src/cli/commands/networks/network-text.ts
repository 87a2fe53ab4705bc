// Networks, their fullness and a dry run's effects on them, in words.
import type { Api } from '../../../client/index.js'
import { counted, type Preview } from '../../confirm.js'
import { formatFields } from '../../output/output.js'
import { deletedContentsLines } from './deletion-text.js'
import { impactLines } from './network-impact.js'
import { settingChanges } from './transfer-text.js'

/** Rounded, but never to 0% or 100% unless that is exact. */
function percentText({
  percent,
  used,
  free,
}: Pick<Api.Fullness, 'percent' | 'used' | 'free'>): string {
  if (percent < 1 && used > 0) return '<1%'
  return `${free > 0 ? Math.min(99, Math.round(percent)) : Math.round(percent)}%`
}

/** Such as `5%`, or `5% (100% outside ranges)` if that space is nearly full. */
export function fullnessText(fullness: Api.Fullness): string {
  return percentText(fullness) + shortageText(fullness)
}

/** Empty unless the space outside ranges is nearly full. */
export function shortageText(fullness: Api.Fullness): string {
  const { percent_outside_ranges: percent, used, free_outside_ranges: free } = fullness
  return percent === undefined ? '' : ` (${percentText({ percent, used, free })} outside ranges)`
}

function countsText({ used, size, free, free_outside_ranges: outside }: Api.Fullness): string {
  const counts = `${used} of ${size} taken, ${free} free`
  return outside < free ? `${counts}, ${outside} of them outside ranges` : counts
}

/** One line for each field of a network, its statistics or a range. */
export function describeFields(
  answer: Partial<Pick<Api.Network, 'fullness' | 'vlan' | 'custom_fields' | 'inherited'>> & object,
): string {
  const { fullness, vlan, custom_fields: fields, inherited } = answer
  return formatFields({
    ...answer,
    ...(fullness && {
      fullness: `${fullnessText(fullness)}: ${countsText(fullness)}`,
    }),
    ...(vlan && { vlan: `${vlan.name ?? vlan.id} of pool ${vlan.pool_name}` }),
    ...(fields && { custom_fields: fieldsText(fields) }),
    ...(inherited && { inherited: fieldsText(inherited) }),
  })
}

export function fieldsText(fields: object): string {
  return Object.entries(fields)
    .map(([name, value]) => `${name}=${value}`)
    .join(', ')
}

/** More lines than this would push the question's subject off the screen. */
const LINES_MAX = 16

/** @param before the network that the command names, to show what it is changed from */
export function previewOf(dryRun: Api.DryRun, before: Api.Network | null): Preview {
  const place = ({ cidr, vrf }: Pick<Api.Network, 'cidr' | 'vrf'>) => `${cidr} in VRF ${vrf}`
  const linesOf = (verb: string, networks: readonly Api.PlannedNetwork[]) => {
    const lines = networks.slice(0, LINES_MAX).map(network => {
      const from = verb === 'change' && network.id === before?.id ? `${place(before)} to ` : ''
      const note = network.description ? ` (${network.description})` : ''
      return `  ${verb}  ${from}${place(network)}${note}`
    })
    const more = networks.length - lines.length
    return more === 0 ? lines : [...lines, `  ${verb}  ${more} more`]
  }
  const { allocations, reservations, ranges } = dryRun.adopted
  const lines = [
    'This would:',
    ...linesOf('delete', dryRun.deleted),
    ...linesOf('change', dryRun.changed),
    ...linesOf('create', dryRun.created),
    ...contentsLines(dryRun.adopted, list => `  adopt   ${list}`),
    ...transferLines(dryRun),
    ...impactLines(dryRun),
  ]
  if (dryRun.contents) lines.push(...deletedContentsLines(dryRun.contents))
  if (dryRun.deleted.some(({ undoable }) => !undoable)) lines.push('It cannot be undone.')
  const isHarmless = before === null && allocations + reservations + ranges === 0
  return { answer: dryRun, lines, isHarmless }
}

function transferLines({ transfers, handed_over: handedOver }: Api.DryRun): string[] {
  if (transfers === undefined)
    return contentsLines(handedOver ?? {}, list => `  move    ${list} to the network that stays`)
  const lines = transfers.flatMap(transfer => {
    const route = `from ${transfer.from.cidr} to ${transfer.to.cidr}`
    return [
      ...contentsLines(transfer, list => `  move    ${list} ${route}`),
      ...settingChanges(transfer).map(change => `  set     ${change}, ${route}`),
    ]
  })
  const more = lines.length - LINES_MAX
  return more > 0 ? [...lines.slice(0, LINES_MAX), `  and ${more} more, which --json lists`] : lines
}

/** One line, or none if all counts are 0. */
function contentsLines(
  counts: Partial<Api.DryRun['adopted']>,
  lineOf: (list: string) => string,
): string[] {
  const parts = Object.entries({
    allocation: counts.allocations,
    reservation: counts.reservations,
    range: counts.ranges,
    'inner network': counts.networks,
  }).flatMap(([noun, count]) => (count ? counted(count, noun) : []))
  return parts.length === 0 ? [] : [lineOf(parts.join(', '))]
}
