// What one zone has under a name, read from the state. Lives for one question, whose work it limits.
import { cidrOfReverseName, isReverseName, isSingleAddress, keyOfName } from '../ledger/index.js'
import { NameRecords } from '../service/index.js'
import { nsOf, type ResourceRecord, soaOf } from './wire.js'

export class ZoneNames extends NameRecords {
  /** Of all types, each once. */
  override recordsAt(name: string): ResourceRecord[] {
    const records = super.recordsAt(name)
    return name === this.zone.name ? [...nsOf(this.zone), soaOf(this.zone), ...records] : records
  }

  /** Only for servers that are themselves delegated: any other a resolver can ask us for. */
  glueOf(ns: readonly ResourceRecord[]): ResourceRecord[] {
    return ns
      .filter(({ data }) => this.reads.zones().longestFor(data)?.id === this.zone.id)
      .flatMap(({ data }) => {
        const records = data === this.zone.name ? [] : this.recordsAt(data)
        const isCut = records.some(({ type }) => type === 'NS')
        return isCut || this.delegationAbove(data).length > 0 ? records : []
      })
      .filter(({ type }) => type === 'A' || type === 'AAAA')
  }

  /** Such a name exists even without records: denying it would deny all below it (RFC 8020). */
  hasBelow(name: string): boolean {
    const cidr = isReverseName(name) ? cidrOfReverseName(name) : null
    if (cidr !== null && !isSingleAddress(cidr)) return true
    const [key, suffix] = [keyOfName(name), `.${name}`]
    this.note(name)
    const [entered] = this.reads.names.recordsBelow(key)
    if (entered !== undefined) return true
    for (const record of this.published(this.reads.names.claimsBelow(key)))
      if (record.name.endsWith(suffix)) return true
    return this.reads.zones().hasZoneBelow(name)
  }

  /** The `*` child of the closest ancestor that exists (RFC 4592). @param name does not exist */
  wildcardFor(name: string): string {
    let ancestor = this.zone.name
    // From the top, so that a long name that does not exist costs no more than a short one.
    for (const label of name.slice(0, -ancestor.length).split('.').slice(1, -1).reverse()) {
      const child = `${label}.${ancestor}`
      if (!this.hasBelow(child) && this.recordsAt(child).length === 0) break
      ancestor = child
    }
    return `*.${ancestor}`
  }
}
