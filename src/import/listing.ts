// What a source's run must know about its files before it may conclude that an unlisted entry is gone.
import type { ParsedRow } from './rows.js'

export type Listing = {
  /** The AWS owner ids or Azure subscriptions, sorted. */
  readonly accounts: readonly string[]
  /** Whether a file is only one page of a longer list. */
  readonly paginated: boolean
  /** The number of rows that could not be parsed. Each may stand for an entry that still exists. */
  readonly unparsable: number
}

const ACCOUNTS_MAX = 100
const ACCOUNT_CHARACTERS_MAX = 64
/** The formats whose lists are all read as generic tables. */
const TABLE_KINDS: ReadonlySet<string> = new Set(['table', 'xlsx', 'xls', 'html', 'json', 'yaml'])
/** A row that is left out for one of these reasons has a value that was not understood. */
const UNPARSABLE_REASON = /^row-(?:not-address|contains-address|address-end|bad-)/

/** Files of one family can be imported together, and can replace each other in a source's runs. */
export function formatFamilyOf(kind: string): string {
  return TABLE_KINDS.has(kind) ? 'table' : kind
}

export class ListingFacts {
  readonly #accounts = new Set<string>()
  #unparsable = 0
  isPaginated = false

  get all(): Listing {
    const accounts = [...this.#accounts].sort().slice(0, ACCOUNTS_MAX)
    return { accounts, paginated: this.isPaginated, unparsable: this.#unparsable }
  }

  addAccount(account: string | null): void {
    if (account !== null) this.#accounts.add(account.slice(0, ACCOUNT_CHARACTERS_MAX))
  }

  enter(row: ParsedRow): void {
    if ('item' in row) return
    const isUnparsable = row.reason.some(({ code }) => UNPARSABLE_REASON.test(code ?? ''))
    if (row.result === 'refused' || isUnparsable) this.#unparsable++
  }

  /** Adds the facts of another file of the listing. */
  merge({ accounts, paginated, unparsable }: Listing): void {
    for (const account of accounts) this.addAccount(account)
    this.isPaginated ||= paginated
    this.#unparsable += unparsable
  }
}
