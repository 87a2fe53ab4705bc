// Extra attributes of VRFs, tags, custom fields, numbers and number pools.

import { since } from '../../declarations/command.js'
import { DETAILS_VERSION } from '../../declarations/command-versions.js'
import {
  addedLater,
  customFieldChanges,
  customFields,
  maybe,
  text,
  texts,
} from '../../declarations/field.js'
import type { CustomFields } from '../../declarations/image.js'
import { changes, part, type RecordOf, record, type ValueOf } from '../../declarations/record.js'

export const Details = record({
  /** Display name; null means the name is shown. */
  title: maybe(text),
  /** Same format as network tags. */
  tags: texts,
  customFields,
})
export type Details = RecordOf<typeof Details>

/**
 * Declares a record's `details` field, which must be its last. It is null if no details are set, and in records written
 * by releases that did not have the field.
 */
export const details = addedLater(maybe(part(Details)), () => null)

/** The detail fields of an update command. Omitted fields are unchanged. */
export const detailChanges = {
  title: since(DETAILS_VERSION, maybe(text)),
  tags: since(DETAILS_VERSION, texts),
  customFields: since(DETAILS_VERSION, customFieldChanges),
}
/** The `details` field of a create command. */
export const createDetailsField = since(DETAILS_VERSION, changes(detailChanges))
export type DetailChanges = ValueOf<typeof createDetailsField>

export const NO_DETAILS: Details = { title: null, tags: [], customFields: {} as CustomFields }
