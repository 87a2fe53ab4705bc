// An incomplete or wrong listing looks like a mass deletion. These checks stop such a run before it changes anything.
import type { Source } from '../../../ledger/index.js'
import { formatFamilyOf, type Listing } from '../../listing.js'

export type ListingFault =
  | 'listing-paginated'
  | 'listing-other-format'
  | 'listing-other-account'
  | 'listing-vrf-renamed'
  | 'listing-matches-nothing'
  | 'listing-lacks-too-much'

/** A run may make this many entries missing, whatever their share. */
const MISSING_ALWAYS_ALLOWED = 5
const MISSING_PERCENT_MAX = 20
const FORCE_ADVICE = 'If the listing is correct, repeat the run with force (--force).'

export class ListingRefused extends Error {
  override readonly name = 'ListingRefused'
  constructor(
    readonly reason: ListingFault,
    message: string,
  ) {
    super(message)
  }
}

/** How many of a source's entries there are, and what the listing says about them. */
export type Matches = {
  owned: number
  listed: number
  /** Neither listed nor marked as missing yet. */
  newlyMissing: number
}

/** These checks cannot be overridden. @param source null before its first run @throws ListingRefused */
export function requireFittingListing(
  source: Source | null,
  { kind, listing }: { readonly kind: string; readonly listing: Listing },
): void {
  if (listing.paginated)
    throw new ListingRefused(
      'listing-paginated',
      'The listing is one page of a longer list, so the other pages would count as missing. Fetch all of it, without a limit on the number of items.',
    )
  if (source === null) return
  const { name, format, accounts } = source
  const advice = `Use another source for it, or forget ${name} and adopt its entries again.`
  if (formatFamilyOf(kind) !== formatFamilyOf(format))
    throw new ListingRefused(
      'listing-other-format',
      `The listing has the format ${kind}, but the source ${name} reads the format ${format}. ${advice}`,
    )
  // A listing also names the owners of the subnets that are shared with its account.
  const [other] = listing.accounts
  const hasOwnAccount = listing.accounts.some(account => accounts.includes(account))
  if (other !== undefined && accounts.length > 0 && !hasOwnAccount)
    throw new ListingRefused(
      'listing-other-account',
      `The listing has networks of the account ${other}, but the source ${name} belongs to ${accounts.join(', ')}. ${advice}`,
    )
}

/** `force` skips these checks. @throws ListingRefused */
export function requireEnoughMatches(name: string, { owned, listed, newlyMissing }: Matches): void {
  if (newlyMissing > 0 && listed === 0)
    throw new ListingRefused(
      'listing-matches-nothing',
      `The listing has none of the entries of the source ${name}, so it may be from another region or for another VRF. ${FORCE_ADVICE}`,
    )
  if (newlyMissing > MISSING_ALWAYS_ALLOWED && newlyMissing * 100 > owned * MISSING_PERCENT_MAX)
    throw new ListingRefused(
      'listing-lacks-too-much',
      `${newlyMissing} of the ${owned} entries of the source ${name} would become missing, which is more than ${MISSING_PERCENT_MAX}%. ${FORCE_ADVICE}`,
    )
}
