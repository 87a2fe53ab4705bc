// Kinds of file that hold addresses but are not read, so that a refusal can name them. Read as tables or as generic
// YAML, they would give nothing, or hosts that are none.
import { FileRefused } from '../refusal.js'
import { firstLines } from './format.js'

const TERRAFORM_BLOCK =
  /^(?:(?:(?:resource|data) "\w+"|variable|module|provider|output) "[\w-]+"|locals|terraform) ?\{|^"terraform_version":/m
/** A variable of a `.tfvars` file whose value is an object, a map of objects or a list of objects. */
const TERRAFORM_VARIABLE = /^[\w-]+ *= *(?:\[\s*)?\{\s*(?:\/\/.*\n)*"?[\w.-]+"? *[=:]/m
/** A table may quote a configuration in its cells. A comment or an assignment is not a table's header. */
const TABLE_HEADER = /^(?!\/[/*]|[\w-]+ *= *["[{])[^<!].*[,;\t|]./

/** Searched in a file's trimmed lines. The first match wins. */
const otherKinds: readonly (readonly [name: string, sign: RegExp])[] = [
  ['a pfSense or OPNsense configuration', /^(?:<\?xml.*?>\s*)?<(?:pfsense|opnsense)>/m],
  ['an OpenWrt configuration', /^config [\w-]+.*\n(?:option|list) \w+ |^\w+\.@\w+\[\d+\]=/m],
  ['a FortiGate configuration', /^config (?:system|firewall|router) .+\n(?:edit|set) /m],
  ['a VyOS or EdgeOS configuration', /^(?:set interfaces )?ethernet eth\d+ (?:\{|address)/m],
  ['a Juniper configuration', /^set interfaces \S+ unit \d|^family inet6? \{$/m],
  [
    'the configuration of a Cisco or similar router or switch',
    /^(?:interface \S+(?: \S+)?|vlan \d+)\n(?:.*\n){0,20}?ip(?:v[46])? address [\da-f]+[.:]|^ip dhcp pool \S+$/m,
  ],
  ['a netplan file', /^network:\n(?:.*\n){0,3}?(?:ethernets|bonds|bridges|wifis):$/m],
  ['a Terraform file', TERRAFORM_BLOCK],
  ['a Terraform file', TERRAFORM_VARIABLE],
  ['a Debian interfaces file', /^iface \S+ inet6? (?:static|dhcp|manual|loopback)$/m],
  ['a WireGuard configuration', /^\[(?:Interface|Peer)\]\n(?:Address|\w+Key|ListenPort) ?=/m],
  ['a systemd or NetworkManager profile', /^\[(?:Match|connection)\]\n(?:Name|id|uuid)=/m],
  ['a BIND configuration and not a zone', /^zone "[^"]+"(?: IN)? \{/im],
]

const SQL_STATEMENT = /^(?:CREATE TABLE(?: IF NOT EXISTS)?|INSERT INTO) \S+ ?(?:\(|VALUES)/
const COMMAND_MESSAGE = /^(?:WARNING|ERROR): /
const JSON_START = /^(?:\[ ?)?(?:$|\]$|\{ ?(?:$|"))/

/** @throws FileRefused */
export function refuseOtherKind(text: string): void {
  const lines = firstLines(text)
  if (TABLE_HEADER.test(lines[0] ?? '')) return
  const start = lines.join('\n')
  const [name] = otherKinds.find(([, sign]) => sign.test(start)) ?? []
  if (name !== undefined) throw notRead(name)
}

/** Read as a table, a dump would be quoted with its passwords. @throws FileRefused */
export function refuseOtherDump(text: string): void {
  if (firstLines(text).some(line => SQL_STATEMENT.test(line)))
    throw notRead("an SQL dump that lacks phpIPAM's table ipaddresses")
}

/** A command's warnings get into its output with `2>&1`. @throws FileRefused */
export function refuseMessageBeforeJson(text: string): void {
  const lines = firstLines(text)
  const at = lines.findIndex(line => !COMMAND_MESSAGE.test(line))
  if (at > 0 && JSON_START.test(lines[at] ?? ''))
    throw new FileRefused(
      'file-not-readable',
      "The JSON is preceded by a warning or an error message. Save only the command's standard output.",
    )
}

export function notRead(name: string): FileRefused {
  const advice = 'Put its addresses into a table, such as a CSV file, and import that.'
  return new FileRefused(
    'file-unknown',
    `This is ${name}; this kind of file is not read. ${advice}`,
  )
}
