// Shifts the addresses in a scope's settings, as an export has them. Options are bytes, and are read by their code.
import {
  type CustomFields,
  fieldsOfRules,
  formatAddress,
  rulesOfFields,
  WIRE_FIELD,
  wirePlacesIn,
} from '../ledger/index.js'
import { isFailure, usualOption } from '../lib/index.js'
import type { Shift } from './shift.js'

/** What the preview should tell of the settings. `setting` is a name such as `boot_file` or `option 43`. */
export type SettingsListener = {
  /** An address that stays. */
  outside(address: string): void
  /** A setting that is free text, before and after. */
  text(setting: string, before: string, after: string): void
  /** Bytes of an unknown form, in which an address of a source may stand. */
  unshifted(setting: string): void
  /** A place outside the sources, with which the copy does not share its wire. */
  wire(place: string): void
}

const RULES_FIELD = /^dhcp_rules(?:_\d+)?$/
const OPTION_FIELD = /^dhcp_option_(\d+)$/
/** The settings and their parts that hold nothing but addresses. */
const ADDRESS_SETTING = /^(?:(?:dns|ntp)_servers|router|routes|cidr|via|ranges|(?:boot_)?server)$/
const ADDRESS_BYTES = 4
/** RFC 3442's, and Microsoft's twin of it. */
const ROUTE_OPTIONS: readonly number[] = [121, 249]

export function shiftSettings(
  settings: CustomFields,
  shift: Shift,
  listener: SettingsListener,
): CustomFields {
  return new SettingsShifter(shift, listener).all(settings)
}

class SettingsShifter {
  constructor(
    private readonly shift: Shift,
    private readonly listener: SettingsListener,
  ) {}

  all(settings: CustomFields): CustomFields {
    const read = rulesOfFields(settings)
    // Rules that wait for a take-over may have been edited. Their pieces are then texts like any other.
    const rules = isFailure(read) ? null : read.rules
    const shifted: Record<string, CustomFields[string]> = {}
    for (const [field, value] of Object.entries(settings)) {
      if (field === WIRE_FIELD || (rules !== null && RULES_FIELD.test(field))) continue
      const [, code] = OPTION_FIELD.exec(field) ?? []
      if (typeof value !== 'string') shifted[field] = value
      else if (code !== undefined) shifted[field] = this.#option(Number(code), value)
      else shifted[field] = this.#text(field.replace('dhcp_', ''), value)
    }
    const wire = this.#wire(wirePlacesIn(settings))
    return {
      ...shifted,
      ...(wire.length > 0 && { [WIRE_FIELD]: wire.join(', ') }),
      ...fieldsOfRules(this.#deep('rules', rules ?? [])),
    }
  }

  /** A copy on the old site's wire would hand its addresses to the old site's clients. */
  #wire(places: readonly string[]): string[] {
    return places.flatMap(place => {
      const shifted = this.shift.text(place)
      if (shifted === place) this.listener.wire(place)
      return shifted === place ? [] : shifted
    })
  }

  #deep<Value>(name: string, value: Value): Value
  #deep(name: string, value: unknown): unknown {
    if (typeof value === 'string') return this.#text(name, value)
    if (Array.isArray(value)) return value.map(item => this.#deep(name, item))
    if (typeof value !== 'object' || value === null) return value
    if ('code' in value && 'hex' in value)
      return { ...value, hex: this.#option(Number(value.code), String(value.hex)) }
    return Object.fromEntries(
      Object.entries(value).map(([part, inner]) => [part, this.#deep(part, inner)]),
    )
  }

  #text(name: string, text: string): string {
    if (ADDRESS_SETTING.test(name)) return this.shift.text(text, this.listener.outside)
    // A rule's pattern may be bytes.
    const [, hex] = /^\*?0x([\da-f]+)\*?$/.exec(text) ?? []
    if (hex !== undefined && this.#mayHoldAddress(Buffer.from(hex, 'hex')))
      this.listener.unshifted(name)
    const shifted = this.shift.text(text)
    this.listener.text(name, text, shifted)
    return shifted
  }

  #option(code: number, hex: string): string {
    const bytes = Buffer.from(hex, 'hex')
    if (bytes.toString('hex') !== hex.toLowerCase()) return hex
    const name = `option ${code}`
    const type = usualOption(code)?.type
    if (/^ip\*?$/.test(type ?? '') && bytes.length % ADDRESS_BYTES === 0)
      return this.#addresses(bytes).toString('hex')
    const routes = ROUTE_OPTIONS.includes(code) ? this.#routes(bytes) : null
    if (routes !== null) return routes.toString('hex')
    const text = bytes.toString('latin1')
    // Without a known type, a first byte may be the length of what follows, and a longer address would break it.
    const isText = /^[ -~]+\0?$/.test(text) && (type === 'text' || /^[a-z\d]/i.test(text))
    const shifted = isText ? this.#text(name, text) : text
    if (shifted === text && this.#mayHoldAddress(bytes)) this.listener.unshifted(name)
    return Buffer.from(shifted, 'latin1').toString('hex')
  }

  #addresses(bytes: Buffer): Buffer {
    const shifted = Buffer.from(bytes)
    for (let at = 0; at < bytes.length; at += ADDRESS_BYTES) {
      const value = BigInt(bytes.readUInt32BE(at))
      const address = this.shift.address({ family: 4, value })
      if (address === null) this.listener.outside(formatAddress(4, value))
      else shifted.writeUInt32BE(Number(address.value), at)
    }
    return shifted
  }

  /** Each is a prefix length, the octets that it covers, and a router. @returns null if the bytes are no routes */
  #routes(bytes: Buffer): Buffer | null {
    const parts: Buffer[] = []
    for (let at = 0; at < bytes.length;) {
      const length = bytes.readUInt8(at)
      const routerAt = at + 1 + Math.ceil(length / 8)
      if (length > 32 || routerAt + ADDRESS_BYTES > bytes.length) return null
      const prefix = Buffer.alloc(ADDRESS_BYTES)
      bytes.copy(prefix, 0, at + 1, routerAt)
      const shifted = this.shift.address(
        { family: 4, value: BigInt(prefix.readUInt32BE()) },
        length,
      )
      if (shifted !== null) prefix.writeUInt32BE(Number(shifted.value))
      const router = this.#addresses(bytes.subarray(routerAt, routerAt + ADDRESS_BYTES))
      parts.push(Buffer.of(length), prefix.subarray(0, routerAt - at - 1), router)
      at = routerAt + ADDRESS_BYTES
    }
    return Buffer.concat(parts)
  }

  #mayHoldAddress(bytes: Buffer): boolean {
    for (let at = 0; at + ADDRESS_BYTES <= bytes.length; at++)
      if (this.shift.address({ family: 4, value: BigInt(bytes.readUInt32BE(at)) })) return true
    const text = bytes.toString('latin1').replace(/[^\d.]/g, ' ')
    return this.shift.text(text) !== text
  }
}
