// Sentences for the warnings about addresses that DHCP clients may still use.
import type { DeletionWarning, PromiseWarning } from '../../ledger/index.js'
import { wholeSeconds } from '../answer/timestamps.js'
import type { Sentences } from './sentences.js'

export const promiseWarnings: Sentences<PromiseWarning | DeletionWarning> = {
  'address-handed-over': ({ ip, mac, until }) =>
    `${mac} was told that it may use ${ip} until ${wholeSeconds(until)}, and is refused only when it next asks. Switch it off before the new device starts.`,
  'held-for-client': ({ ip, mac, until }) =>
    `${ip} stays held until ${wholeSeconds(until)}, as the DHCP client ${mac} may use it until then.`,
  'leases-ended': ({ addresses, count, until }) =>
    `The deletion frees ${count === 1 ? '1 address' : `${count} addresses`} that DHCP clients may use until ${wholeSeconds(until)}: ${addresses}. If such a device is still on, a second device may get its address.`,
  'reservation-not-served': ({ ip, mac }) =>
    `A reservation only keeps ${ip} free: DHCP does not give it to ${mac}. For that, allocate it: ipam allocate --ip ${ip} --mac ${mac}`,
}
