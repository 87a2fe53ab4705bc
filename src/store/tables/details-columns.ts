// Stores an allocation's details: MACs in their own columns so they can be queried, and the rest as JSON.
import type { AllocationDetails } from '../../ledger/index.js'
import { FieldReader } from '../codec/field-reader.js'
import { tablelessCodecs } from '../records/stored-tables.js'

/** `otherFields` is null if there are no details. `formerMacs` is null if the list is empty. */
export type DetailsRaw = [mac: string | null, formerMacs: string | null, otherFields: string | null]

const NO_DETAILS: DetailsRaw = [null, null, null]
/** Index of the custom fields in `otherFields`. They are an object in the column, but pairs when packed. */
const CUSTOM_FIELDS = 2

/** Packing turns the details into an array of their fields; the first two are `mac` and `formerMacs`. */
export function detailsToRaw(details: AllocationDetails | null): DetailsRaw {
  if (details === null) return NO_DETAILS
  const { mac, formerMacs, customFields } = details
  const otherFields = tablelessCodecs.allocationDetails.pack(details).slice(2)
  otherFields[CUSTOM_FIELDS] = customFields
  const former = formerMacs.length === 0 ? null : JSON.stringify(formerMacs)
  return [mac, former, JSON.stringify(otherFields)]
}

export function detailsFromRaw(
  mac: string | null,
  formerMacs: string | null,
  otherFieldsJson: string | null,
): AllocationDetails | null {
  if (otherFieldsJson === null) return null
  const otherFields = JSON.parse(otherFieldsJson)
  otherFields[CUSTOM_FIELDS] = Object.entries(otherFields[CUSTOM_FIELDS])
  const former = formerMacs === null ? [] : JSON.parse(formerMacs)
  return tablelessCodecs.allocationDetails.read(
    new FieldReader([mac, former, ...otherFields], 'An allocation'),
  )
}
