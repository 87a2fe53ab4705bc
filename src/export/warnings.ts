// What an export leaves out because the program that reads it would refuse or misread it.

const messages = {
  'bad-name': (name: string) =>
    `the name ${JSON.stringify(name)} is left out, as it would be refused or misread`,
  'other-domain': (name: string) => `left out, as ${JSON.stringify(name)} is in another domain`,
  'same-mac': (first: string) => `left out, as ${first} in the same network has the same MAC`,
  'no-network': () => 'left out, as it lies in no network',
  'ipv4-only': () => 'left out, as this format is for IPv4 only',
  run: () => 'left out, as this format gives a name or a MAC only to single addresses',
  overlap: (other: string) => `left out, as it overlaps ${other}`,
  'same-cidr': () => 'the block is left out, as a network has the same CIDR',
  'zero-prefix': () => 'left out, as this format has no /0',
  unusable: () => 'left out, as no host can have this address',
  'link-local': (gateway: string) => `its link-local gateway ${gateway} is left out`,
  'no-address': () => 'this name server has no address in its zone, so BIND will not load the file',
  'boot-file': (file: string) =>
    `the boot file ${file} is left out, as Kea would need a client class for it`,
  nested: (outer: string) => `it lies inside ${outer}, which Kea may choose for its clients`,
  'scope-off': () => 'the pool is left out, as its DHCP scope is switched off',
  'other-macs': () => 'Kea gives it to another of its MACs only after the running lease has ended',
  'host-settings': (names: string) =>
    `of its own settings and further MACs, this format cannot hold: ${names}`,
  rules: (names: string) =>
    `this format cannot hold all of these DHCP rules, so clients may get other settings, or be served or refused against the rules: ${names}`,
  'shared-wire': (places: string) => `the file does not say that it shares its wire with ${places}`,
}

export type WarningCode = keyof typeof messages
export const warningCodes = Object.keys(messages) as readonly WarningCode[]

export type Warning = {
  readonly code: WarningCode
  /** The address, range or CIDR concerned. */
  readonly subject: string
  /** The name or address that the message mentions, if any. */
  readonly value: string
  readonly message: string
}

export const WARNINGS_KEPT_MAX = 1000

/** The warnings of one export. All are counted, and the first are kept. */
export class Warnings {
  readonly kept: Warning[] = []
  total = 0

  /** @returns the warning as one line of text, for the file */
  add(code: WarningCode, subject: string, value = ''): string {
    const message = `${subject}: ${messages[code](value)}`
    if (this.total++ < WARNINGS_KEPT_MAX) this.kept.push({ code, subject, value, message })
    return `Warning: ${message}`
  }
}
