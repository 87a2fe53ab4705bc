// The verdict of `ipam import --check`: whether the address plan differs from the file.
import type { Client } from '../../../client/index.js'
import { reportsDifference } from '../../../lib/index.js'
import { CommandError, exitCodes } from '../../errors.js'
import { ROWS_PATH } from './import-rows.js'
import type { Import } from './import-run.js'

/** For an import without a source. The response to a source's run has the answer itself. */
export async function previewDiffers(
  client: Client,
  { id, steps, summary }: Import,
): Promise<boolean> {
  if (steps > 0) return true
  if (summary['left-out'] === 0) return false
  const rows = await client.fetchAllPages(ROWS_PATH, { result: 'left-out' }, { id })
  return rows.some(row => reportsDifference(row.reason_parts))
}

export function differenceError(): CommandError {
  return new CommandError('the address plan differs from the listing', exitCodes.differs)
}
