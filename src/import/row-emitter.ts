// Takes the rows and notes of one file from its reader.
import { Stamps } from '../export/index.js'
import { IMPORTED_TAG } from '../lib/index.js'
import { excerptOf, fitToStoredFields } from './cells/field-limits.js'
import type { Choices } from './choices.js'
import { type Clause, clause, type Sentence, uncoded } from './clauses/clause.js'
import { FileMentions } from './completeness/mentioned.js'
import { Accounts } from './completeness/unread-addresses.js'
import { OTHER_ROWS_MAX, ROWS_MAX } from './limits.js'
import { ListingFacts } from './listing.js'
import type { Loss } from './loss.js'
import { NameList } from './name-list.js'
import { rowName, tooLarge } from './refusal.js'
import {
  type AddressItem,
  emptyAddress,
  emptyNetwork,
  emptyRange,
  type Item,
  type NetworkItem,
  type ParsedRow,
  type RangeItem,
  type RowType,
  type SkippedRow,
} from './rows.js'
import { FileColumns } from './tables/file-columns.js'

const NOTES_MAX = 100
/** The reason given for skipping a lease when lease import is off. */
const LEASES_OFF_REASON = [clause('row-lease'), clause('row-leases-off')]

/** Enforces the limits on rows, which apply to all files of an import together. */
export class RowCount {
  #count = 0
  /** Counts the items other than single addresses. They are limited separately. */
  #otherCount = 0

  /** @throws FileRefused */
  add(row: ParsedRow): void {
    if (++this.#count > ROWS_MAX) throw tooLarge(`has more than ${ROWS_MAX} entries`)
    if ('item' in row && !('ip' in row.item) && ++this.#otherCount > OTHER_ROWS_MAX)
      throw tooLarge(`has more than ${OTHER_ROWS_MAX} networks, ranges and numbers`)
  }
}

/** Emits the rows of one file. Values from every format are cleaned and truncated here to fit the stored fields. */
export class RowEmitter {
  count = 0
  /** Notes about the file as a whole. */
  readonly notes: Sentence[] = []
  /** Whether a zone's name is unknown or guessed. */
  mayNeedOrigin = false
  /** null unless the file configures a DHCP server. `networks` are the IPv4 subnets that it declares. */
  dhcp: { readonly networks: readonly string[]; readonly losses: readonly Loss[] } | null = null
  /** The IPv4 addresses that the ledger has for a name. */
  addressesOf: (name: string) => readonly string[] = () => []
  /** What a note calls a row. In a text that was joined from several files, it names the file too. */
  nameOfRow: (row: number) => string = rowName
  readonly columns = new FileColumns()
  readonly accounts = new Accounts()
  readonly listing = new ListingFacts()
  readonly mentions = new FileMentions()
  /** Of formats other than plain tables: the keys and columns that have a value and are not read. */
  readonly unreadKeys = new NameList('row-fields-left-out')
  readonly unknownStatuses = new NameList('row-statuses-unknown')
  readonly unreadTitles = new NameList('row-titles-left-out')
  /** Reads the stamps of this cluster's exports. It is null if they do not count. */
  readonly stamps: Stamps | null
  #collected: ParsedRow[] | null = null
  sheet: string | null = null
  /** Set for our own formats, whose texts are not tidied. */
  isExact = false
  /** Set for a format that contains nothing but leases. */
  isLeaseFile = false
  /** Returns a row's original cells for the preview; set by the table reader. */
  cellsOf: (row: number) => readonly string[] | null = () => null

  /** @param choices the user's import options @param take called with each row */
  constructor(
    readonly choices: Choices,
    public take: (row: ParsedRow) => void,
    private readonly total: RowCount = new RowCount(),
  ) {
    this.stamps = choices.clusterUuid === null ? null : new Stamps(choices.clusterUuid)
  }

  /** A source that follows a server's scopes would otherwise change with every lease, although its ranges protect them. */
  get importsLeases(): boolean {
    return this.choices.leases ?? (this.choices.source === null || this.isLeaseFile)
  }

  network(
    row: number,
    fields: Pick<NetworkItem, 'cidr'> & Partial<NetworkItem>,
    notes?: readonly Clause[],
  ): void {
    this.add(row, { ...emptyNetwork, ...fields }, notes)
  }

  address(
    row: number,
    fields: Pick<AddressItem, 'ip'> & Partial<AddressItem>,
    notes?: readonly Clause[],
  ): void {
    this.add(row, { ...emptyAddress, ...fields }, notes)
  }

  /** Adds a DHCP lease. A null `expiresMs` means it never expires. */
  lease(
    row: number,
    fields: Pick<AddressItem, 'ip' | 'expiresMs'> & Partial<AddressItem>,
    notes?: readonly Clause[],
  ): void {
    const { nowMs } = this.choices
    const isExpired = fields.expiresMs !== null && fields.expiresMs <= nowMs
    if (!this.importsLeases) this.leaveOut(row, 'address', fields.ip, ...LEASES_OFF_REASON)
    else if (isExpired) this.leaveOut(row, 'address', fields.ip, clause('row-lease-expired'))
    else this.address(row, { tags: [IMPORTED_TAG], ...fields }, notes)
  }

  range(row: number, fields: Pick<RangeItem, 'first' | 'last'> & Partial<RangeItem>): void {
    this.add(row, { ...emptyRange, ...fields })
  }

  add(row: number, item: Item, notes: readonly Clause[] = []): void {
    this.emit({ row, sheet: this.sheet, item, notes, cells: null })
  }

  leaveOut(row: number, type: RowType, value: string, ...reason: Sentence): void {
    this.emit({ row, sheet: this.sheet, result: 'left-out', type, value, reason, cells: null })
  }

  /** Leaves out an address that the row shows to be nobody's, or a DHCP client's. */
  leaveFree(row: number, ip: string, ...reason: Sentence): void {
    this.mentions.free({ row, sheet: this.sheet }, ip)
    this.leaveOut(row, 'address', ip, ...reason)
  }

  refuse(row: number, type: RowType, value: string, ...reason: Sentence): void {
    this.emit({ row, sheet: this.sheet, result: 'refused', type, value, reason, cells: null })
  }

  skip(
    row: number,
    type: RowType,
    value: string,
    { result, reason }: Pick<SkippedRow, 'result' | 'reason'>,
  ): void {
    this.emit({ row, sheet: this.sheet, result, type, value, reason, cells: null })
  }

  /** Adds a note, unless there are already NOTES_MAX. Use it for notes that a file can cause many times. */
  note(...note: Sentence): void {
    if (this.notes.length < NOTES_MAX) this.notes.push(note)
  }

  /** As `note`, unless the file has that note already. */
  noteOnce(note: Clause): void {
    if (!this.notes.some(([first]) => first?.text === note.text)) this.note(note)
  }

  /** Notes that a configuration file includes another file. @param row null if unknown */
  noteInclude(row: number | null, file: string): void {
    const where = row === null ? '' : `${this.nameOfRow(row)}: `
    this.note(
      uncoded(`${where}${excerptOf(file)} is an included file`),
      uncoded('import it separately.'),
    )
    this.unread(row, `include ${file}`)
  }

  /** Reports a statement that was not understood and may hide inventory. @param row null if unknown */
  unread(row: number | null, text: string): void {
    this.accounts.report({ row, sheet: this.sheet, text })
    if (row !== null) this.irrelevant(row)
  }

  /** Keeps addresses that are in no row from being reported: those of a line, or those of a text wherever they stand. */
  irrelevant(what: number | string): void {
    if (typeof what === 'number') this.accounts.settle(this.sheet, what)
    else this.accounts.know(what)
  }

  /** @returns the rows that `read` gives, which are not emitted yet */
  collect(read: () => void): ParsedRow[] {
    const collected: ParsedRow[] = []
    this.#collected = collected
    read()
    this.#collected = null
    return collected
  }

  emit(row: ParsedRow): void {
    if (this.#collected !== null) this.#collected.push(row)
    else if (!('item' in row)) this.#push(row)
    else {
      const { item, notes } = fitToStoredFields(row.item, this.isExact)
      this.#push({ ...row, item, notes: [...row.notes, ...notes] })
    }
  }

  #push(row: ParsedRow): void {
    this.count++
    this.total.add(row)
    this.listing.enter(row)
    row.cells = this.cellsOf(row.row)
    this.accounts.enter(row, this.columns.all)
    this.mentions.enter(row, this.isExact)
    this.take(row)
  }
}
