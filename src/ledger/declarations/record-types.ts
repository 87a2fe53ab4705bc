// The types of DNS records, by name, by their number in DNS, and by the code under which they are stored.

import { NameCodes } from './name-codes.js'

/** From IANA's registry. Refusals and the history give these names, so a new one needs a command version. */
const NUMBERS: ReadonlyMap<string, number> = new Map(
  Object.entries({
    ...{ A: 1, NS: 2, MD: 3, MF: 4, CNAME: 5, SOA: 6, MB: 7, MG: 8, MR: 9, NULL: 10, WKS: 11 },
    ...{ PTR: 12, HINFO: 13, MINFO: 14, MX: 15, TXT: 16, RP: 17, AFSDB: 18, X25: 19, ISDN: 20 },
    ...{ RT: 21, NSAP: 22, SIG: 24, KEY: 25, PX: 26, GPOS: 27, AAAA: 28, LOC: 29, NXT: 30 },
    ...{ SRV: 33, NAPTR: 35, KX: 36, CERT: 37, A6: 38, DNAME: 39, OPT: 41, APL: 42, DS: 43 },
    ...{ SSHFP: 44, IPSECKEY: 45, RRSIG: 46, NSEC: 47, DNSKEY: 48, DHCID: 49, NSEC3: 50 },
    ...{ NSEC3PARAM: 51, TLSA: 52, SMIMEA: 53, HIP: 55, CDS: 59, CDNSKEY: 60, OPENPGPKEY: 61 },
    ...{ CSYNC: 62, ZONEMD: 63, SVCB: 64, HTTPS: 65, SPF: 99, EUI48: 108, EUI64: 109 },
    ...{ TKEY: 249, TSIG: 250, IXFR: 251, AXFR: 252, ANY: 255, URI: 256, CAA: 257 },
  }),
)
const NAMES = new Map([...NUMBERS].map(([name, number]) => [number, name]))
const NUMBER_MAX = 65_535
/** A type that is not listed is stored as its number plus this. */
const UNLISTED = 1000
/** Those of command version 11. */
export const FIRST_RECORD_TYPES: readonly string[] = ['A', 'AAAA', 'CNAME', 'MX', 'SRV', 'TXT']

/**
 * The types other than CNAME whose data names a host. The name is the second word of an SVCB or HTTPS record, and the
 * last word of the others. The index `dns_records_by_target` has the same rule, so a change needs a migration.
 */
export const HOST_NAMING_TYPES: readonly string[] = [
  ...['MX', 'SRV', 'NS', 'PTR', 'NAPTR', 'SVCB', 'HTTPS'],
  ...['KX', 'RT', 'AFSDB', 'MB'],
]

export function typeOfNumber(number: number): string {
  return NAMES.get(number) ?? `TYPE${number}`
}

/** @param type as `recordTypeOf` gives it */
export function numberOfType(type: string): number {
  return NUMBERS.get(type) ?? Number(type.slice('TYPE'.length))
}

/** Reads `caa` and `TYPE257` as `CAA`. null if it is no type. */
export function recordTypeOf(text: string): string | null {
  const name = text.toUpperCase()
  const number = /^TYPE\d{1,5}$/.test(name) ? numberOfType(name) : NUMBERS.get(name)
  return number === undefined || number > NUMBER_MAX ? null : typeOfNumber(number)
}

class RecordTypes extends NameCodes<string> {
  override codeOf(name: string): number {
    return super.has(name) || !this.has(name) ? super.codeOf(name) : UNLISTED + numberOfType(name)
  }

  override nameOf(code: number): string {
    const isUnlisted = code >= UNLISTED && code <= UNLISTED + NUMBER_MAX
    return isUnlisted ? typeOfNumber(code - UNLISTED) : super.nameOf(code)
  }

  override has(name: unknown): name is string {
    return typeof name === 'string' && recordTypeOf(name) === name
  }

  /** SQL that holds for the codes that `nameOf` knows. */
  isCodeSql(column: string): string {
    return `(${column} BETWEEN 0 AND ${this.highest} OR ${column} BETWEEN ${UNLISTED} AND ${UNLISTED + NUMBER_MAX})`
  }
}

/** `names` has the common types only. Add new ones at the end, and only those that no record can have yet. */
export const recordTypes = new RecordTypes('type of record', [
  ...FIRST_RECORD_TYPES,
  ...['PTR', 'NS', 'CAA', 'SSHFP', 'TLSA'],
])
