// Finds the settings that apply to each subnet of a dhcpd.conf, and reports the statements that apply to none.
import type { Fields } from '../rows.js'
import type { DhcpSettings } from './dhcp-settings.js'
import type { Statement } from './dhcpd.js'

/** Read as rows, defines a name, or changes nothing for clients. */
const NO_SETTING =
  /^(?:range|include|hardware|fixed-|authoritative|log-facility|max-lease-time|ddns-update-style none|option (?:routers|host-name|subnet-mask|broadcast-address|space|\S+ code) )/i
const PLACES = ['shared-network', 'subnet', 'group', 'pool', 'host']
/** The conditions by which a boot file is usually chosen. */
const BOOT_TESTS = {
  dhcp_boot_bios: /arch\S* = (?:00:00|0)$/,
  dhcp_boot_uefi: /arch\S* = (?:00:0)?[79]$/,
  dhcp_boot_arm64: /arch\S* = (?:00:0b|11)$/,
  dhcp_boot_ipxe: /user-class = ipxe$/,
}

export class DhcpdSettings {
  readonly #used = new Set<Statement>()

  constructor(readonly settings: DhcpSettings) {}

  /** @param statements the settings of the subnet and the blocks around it, outermost first */
  fieldsOf(statements: readonly Statement[]): Fields {
    const byTest: { [field: string]: string } = {}
    const settings = statements.flatMap(statement => {
      const { words, inside } = statement
      const test = words.join(' ').toLowerCase()
      const [field] = (inside && Object.entries(BOOT_TESTS).find(([, one]) => one.test(test))) ?? []
      const [only] = inside?.length === 1 && inside[0]?.words[0] === 'filename' ? inside : []
      if (inside !== null && (only === undefined || (field === undefined && test !== 'else')))
        return []
      this.#used.add(statement)
      if (field !== undefined) byTest[field] = only?.words[1] ?? ''
      const [name = '', ...values] = (only ?? statement).words.slice(words[0] === 'option' ? 1 : 0)
      const isRule = /^(?:allow|deny|ignore)$/.test(name)
      return field === undefined ? [{ name: isRule ? test : name, values }] : []
    })
    return { ...this.settings.fieldsOf(settings), ...byTest }
  }

  /** @param place the kind of block that they are in */
  reportRest(statements: readonly Statement[], place = 'file'): void {
    for (const statement of statements) {
      const { words, inside } = statement
      const [word = ''] = words
      if (this.#used.has(statement) || /^(?:subnet6|prefix6)$/.test(word)) continue
      if (inside !== null && PLACES.includes(word)) this.reportRest(inside, word)
      else if (inside !== null) this.settings.leaveOut(words.join(' '))
      else if (isSetting(statement) && place !== 'file')
        this.settings.leaveOut(`${words.slice(0, 2).join(' ')} in a ${place}`)
    }
  }
}

export function isSetting({ words, inside }: Statement): boolean {
  if (inside !== null) return /^(?:if|elsif|else)$/.test(words[0] ?? '')
  return !NO_SETTING.test(words.join(' '))
}
