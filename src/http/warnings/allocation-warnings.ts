// Sentences for the warnings about an allocation's network, fields and expiry.
import type { AllocationWarning } from '../../ledger/index.js'
import { wholeSeconds } from '../answer/timestamps.js'
import type { Sentences } from './sentences.js'

const referrerKinds = {
  record: 'the DNS record',
  scope: 'the DHCP scope of',
  host: 'a DHCP setting of the host',
}

type Referrer = { readonly kind?: keyof typeof referrerKinds; readonly referrer?: string }

function referrerText({ kind, referrer }: Referrer): string {
  return kind ? `${referrerKinds[kind]} ${referrer}` : 'a DNS record or DHCP setting'
}

export const allocationWarnings: Sentences<AllocationWarning> = {
  'dual-stack-split': ({ cidr, other }) =>
    `${cidr} and ${other} do not share a VLAN, so the host's two addresses may be on different links. No matching pair of networks with free space was found on one VLAN.`,
  'expiry-added': ({ ip, until }) =>
    `${ip} was permanent, and will now be released at ${wholeSeconds(until)}. To keep it permanently, renew it with no expiry.`,
  'expiry-brought-forward': ({ ip, until }) =>
    `${ip} now expires sooner than before, at ${wholeSeconds(until)}. A renewal counts from now, not from the previous expiry.`,
  'network-has-subnets': ({ cidr }) =>
    `The address is directly in ${cidr}, outside its subnets, and has no VLAN or gateway. To allocate from the subnets instead, set the status of ${cidr} to container.`,
  'network-is-container': ({ cidr }) =>
    `${cidr} is a container, so this takes space that is meant for its inner networks.`,
  'network-is-deprecated': ({ cidr }) =>
    `${cidr} is deprecated, so it is not meant to get new addresses.`,
  'network-is-missing': ({ cidr, source }) =>
    `The source ${source} no longer lists ${cidr}, so that network may not exist any more. The source cannot remove it while this entry is in it.`,
  'network-is-reserved': ({ cidr }) => `${cidr} is reserved, so it is not meant to be used yet.`,
  'referenced-address-chosen': warning =>
    `${warning.ip} may already be in use, because ${referrerText(warning)} refers to it. It was chosen because no unreferenced address is free in this network or range.`,
  'referenced-address-in-block': warning =>
    `${warning.cidr} contains ${warning.ip}, which may already be in use, because ${referrerText(warning)} refers to it.`,
  'required-fields-missing': ({ names }) => `Required custom fields are not set: ${names}.`,
}
