// Part of the script for the golden log: a record that would stop a secondary is not stored (command version 18).
import { editRecord, record, zone } from '../../ledger/zone-commands.js'
import type { GoldenScript } from '../golden-script.js'

export function transferable(script: GoldenScript): void {
  const name = 'strict.example'
  script.run(zone(name))
  for (const [type, bad, good] of [
    ['NAPTR', '1 1 u sip "!^+49!x!" .', String.raw`1 1 u sip "!^\\+49(.*)!\\1!" .`],
    ['SVCB', '1 . alpn=h2 dohpath=/q{?dns', '1 . alpn=h2 dohpath=/q{?dns}'],
    ['CERT', '\\# 1 00', '\\# 6 000100000001'],
    ['KEY', '\\# 5 000003fe00', '\\# 5 0000030d00'],
  ] as const) {
    script.expectRefusal('invalid', record('x', type, bad, name))
    const id = script.runAndGetId(record('x', type, good, name))
    script.expectRefusal('invalid', editRecord(id, { data: bad }, name))
  }
}
