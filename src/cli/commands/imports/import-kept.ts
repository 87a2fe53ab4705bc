// The addresses that an import keeps from automatic choice: their list in the preview, and `ipam import --free`.
import type { Answer, Api, Client } from '../../../client/index.js'
import { counted } from '../../confirm.js'
import { CommandError, exitCodes } from '../../errors.js'
import { type Output, show } from '../../output/output.js'
import type { Row } from './import-rows.js'

const PATH = '/api/v1/imports/{id}/kept-addresses'
const SHOWN_MAX = 100

type Import = Answer<'GET', '/api/v1/imports/{id}'>

export async function readKept(
  client: Client,
  { id, kept_addresses: count }: Import,
  isHuman: boolean,
): Promise<readonly Api.KeptAddress[]> {
  if (count === 0) return []
  if (!isHuman) return client.fetchAllPages(PATH, {}, { id })
  const query = { limit: SHOWN_MAX, grouped: true }
  return client.call({ method: 'GET', path: PATH, params: { id }, query })
}

export function keptText(shown: Import, kept: readonly Api.KeptAddress[]): string {
  if (kept.length === 0) return ''
  const nameOf = ({ ip, vrf, range, count = 1 }: Api.KeptAddress): string => {
    const name = count > 1 ? `${count} addresses in ${range}` : ip
    return vrf === 'default' ? name : `${name} (${vrf})`
  }
  const width = kept.reduce((widest, one) => Math.max(widest, nameOf(one).length), 0)
  const lines = kept.map(one => {
    const place = [one.sheet, `line ${one.row}`, one.column].filter(Boolean).join(', ')
    return `  ${nameOf(one).padEnd(width)}  ${place}: ${one.text}`
  })
  const hiddenCount = kept.reduce((rest, { count = 1 }) => rest - count, shown.kept_addresses)
  if (hiddenCount > 0) lines.push(`  … and ${hiddenCount} more; -o json shows all.`)
  return [
    'Import reservations (addresses that the file mentions but does not allocate):',
    ...lines,
    `They are allocated only on explicit request. To free them after the import: ipam import --free ${shown.id}`,
    '\n',
  ].join('\n')
}

/** @param staying all rows that an undo leaves in place @returns null if no reservation stays with them */
export function stayingReservationsNote(id: string, staying: readonly Row[]): string | null {
  const count = staying.filter(({ reason_parts: parts }) =>
    parts.some(({ code }) => code === 'row-reservations-stay'),
  ).length
  if (count === 0) return null
  return `The import reservations in ${counted(count, 'network')} stay. To free them: ipam import --free ${id}`
}

/** @throws CommandError if the caller may not free them all */
export async function freeKept(client: Client, output: Output, id: string): Promise<void> {
  const path = '/api/v1/imports/{id}/free'
  const answer = await client.call({ method: 'POST', path, params: { id } })
  const { freed, refused } = answer
  await show(output, answer, () => `Freed ${freed} ${freed === 1 ? 'address' : 'addresses'}.`)
  if (refused > 0) throw new CommandError(`you may not free ${refused} more`, exitCodes.refused)
}
