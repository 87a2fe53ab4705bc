// The types of record that the form offers, each with an example.
import type { Zone } from './zones'

type Examples = { readonly [type: string]: readonly [name: string, data: string] }

/** Stands in the form for a type that is typed in. */
export const OTHER_TYPE = 'other'
const FINGERPRINT = '0123456789abcdef'.repeat(4)

/** The first is the most common in that kind of zone. */
export function examplesIn({ name: zone, is_reverse: isReverse }: Zone): Examples {
  const other = ['host', '\\# 4 0a000001'] as const
  if (isReverse)
    return {
      PTR: ['10', 'printer.lab.example'],
      CNAME: ['10', `10.0/25.${zone}`],
      NS: ['0/25', 'ns1.lab.example'],
      TXT: ['@', 'Hamburg'],
      [OTHER_TYPE]: other,
    }
  return {
    CNAME: ['www', `web-1.${zone}`],
    A: ['vpn', '192.0.2.10'],
    AAAA: ['vpn', '2001:db8::10'],
    MX: ['@', `10 mail.${zone}`],
    SRV: ['_sip._tcp', `0 5 5060 sip.${zone}`],
    TXT: ['@', 'v=spf1 mx -all'],
    NS: ['branch', `ns1.branch.${zone}`],
    PTR: ['_ipp._tcp', `printer._ipp._tcp.${zone}`],
    CAA: ['@', '0 issue "ca.example"'],
    SSHFP: ['web-1', `4 2 ${FINGERPRINT}`],
    TLSA: ['_443._tcp.www', `3 1 1 ${FINGERPRINT}`],
    [OTHER_TYPE]: other,
  }
}
