// Part of the script for the golden log: several domains in option 15, and options that fit only by option 52
// (command version 18).
import { serve, setHost, withMac } from '../../ledger/dhcp-commands.js'
import { network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function optionTexts(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('100.92.115.0/24'))
  const domain = ' a.example  B.example'
  const rule = { name: 'all', match: {}, settings: { domain }, ranges: [], deny: false }
  script.run(serve(networkId, { domain, rules: [rule] }))
  script.expectRefusal('invalid', serve(networkId, { domain: 'a '.repeat(129) }))
  const id = script.runAndGetId(withMac(1, '100.92.115.10', { networkId }))
  script.run(setHost(id, { dhcpSettings: JSON.stringify({ domain }) }))
  script.restart()
  const search = ['north.lab.example', 'south.lab.example']
  for (const bytes of [350, 450])
    script.run(serve(networkId, { search, options: [{ code: 224, hex: 'ab'.repeat(bytes) }] }))
}
