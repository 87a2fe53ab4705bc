// Sentences for the warnings about an allocation's network and fields.
import type { AllocationWarning } from '../../ledger/index.js'
import type { Sentences } from './sentences.js'

export const allocationWarnings: Sentences<AllocationWarning> = {
  'network-is-container': ({ cidr }) =>
    `${cidr} is a container, so this takes space that is meant for its inner networks.`,
  'network-is-deprecated': ({ cidr }) =>
    `${cidr} is deprecated, so it is not meant to get new addresses.`,
  'network-is-reserved': ({ cidr }) => `${cidr} is reserved, so it is not meant to be used yet.`,
  'required-fields-missing': ({ names }) => `Required custom fields are not set: ${names}.`,
}
