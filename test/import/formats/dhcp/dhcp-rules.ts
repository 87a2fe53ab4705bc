// Reads a DHCP server's file, and shows the rules and wires that come of it.
import { noChoices } from '../../../../src/import/choices.js'
import { rulesOfFields } from '../../../../src/ledger/index.js'
import { isFailure } from '../../../../src/lib/index.js'
import { parseImportFile } from '../../read.js'

/** A rule is its name, its match, and what it gives. @throws if the ledger would refuse the rules */
export function readRules(file: string, ...oldServer: string[]) {
  const { rows, dhcp } = parseImportFile(Buffer.from(file), { ...noChoices, oldServer })
  const items = rows.flatMap(row => ('item' in row ? [row.item] : []))
  const fields = items.flatMap(item => (item.type === 'network' ? [item.customFields] : []))
  const all = fields.map(one => {
    const read = rulesOfFields(one)
    if (isFailure(read)) throw new Error(JSON.stringify(read))
    return read.rules.map(({ name, match, settings, ranges, deny }) => {
      const gives = { ...settings, ...(ranges.length > 0 && { ranges }), ...(deny && { deny }) }
      return [name, match, gives] as const
    })
  })
  return {
    fields,
    all,
    /** Of the first network. */
    rules: all[0] ?? [],
    wires: fields.map(one => one.dhcp_shares_wire_with ?? null),
    hosts: items.flatMap(item => (item.type === 'address' ? item : [])),
    lost: (dhcp?.losses ?? [])
      .filter(({ kind }) => kind !== 'no-router')
      .map(({ statement, effect }) => `${statement} > ${effect.code?.replace('row-loss-', '')}`),
  }
}
