// Converts the title, tags and custom fields of a VRF, number or number pool to command form.
import type { DetailChanges } from '../../ledger/index.js'
import type { ItemDetails } from '../rows.js'

/** @returns `{}` if the item has no details */
export function detailsOf({ title = null, tags = [], customFields = {} }: ItemDetails): {
  readonly details?: DetailChanges
} {
  const details = {
    ...(title === null ? {} : { title }),
    ...(tags.length === 0 ? {} : { tags }),
    ...(Object.keys(customFields).length === 0 ? {} : { customFields }),
  }
  return Object.keys(details).length === 0 ? {} : { details }
}
