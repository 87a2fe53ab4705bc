import { type Address, parseAddress } from '../ledger/index.js'

/** Parses an address that has already been validated. */
export function addressFrom(text: string): Address {
  const address = parseAddress(text)
  if (address === null) throw new Error(`'${text}' was expected to be an address`)
  return address
}
