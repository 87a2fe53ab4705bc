// Checks the network configuration that the runtime sends on standard input.
import { contains } from '../cluster.js'
import { CniError } from './cni-error.js'

export type Source = { readonly cidr: string; readonly vrf?: string; readonly range?: string }

export type Options = {
  readonly servers: readonly string[]
  readonly networks: readonly Source[]
  readonly token_file?: string
  readonly ca_file?: string
  /** A file, as one configuration serves all nodes, and two nodes of one name would free each other's addresses. */
  readonly node_file?: string
  readonly routes?: readonly object[]
  readonly dns?: object
  readonly sticky?: boolean
  /** The Kubernetes cluster: the names of nodes and pods are unique only within one. */
  readonly cluster?: string
  /** The holders that name no cluster are this one's. */
  readonly inherit?: boolean
}

export type Configuration = {
  readonly cniVersion: string
  readonly name?: string
  readonly ipam: Options
  readonly runtimeConfig?: { readonly ips?: readonly string[] }
  readonly args?: { readonly cni?: { readonly ips?: readonly string[] } }
  readonly prevResult?: { readonly ips?: readonly { readonly address: string }[] }
  /** Null if there are none. */
  readonly 'cni.dev/valid-attachments'?: readonly Attachment[] | null
}

export type Attachment = { readonly containerID: string; readonly ifname: string }

type Test = (value: unknown) => boolean
type Fields = { readonly [name: string]: unknown }

const isText: Test = value => typeof value === 'string' && value !== ''
const isBoolean: Test = value => typeof value === 'boolean'
const isName: Test = value => typeof value === 'string' && /^[\w.-]+$/.test(value)
const isCidr: Test = value => typeof value === 'string' && contains(value, addressOf(value))
const isUrl: Test = value => /^https?:\/\//.test(String(value)) && URL.canParse(String(value))
const isObject = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
const optional = (test: Test) => (value: unknown) => value == null || test(value)
const listOf = (test: Test, lengthMin: number) => (value: unknown) =>
  Array.isArray(value) && value.length >= lengthMin && value.every(test)

function isSource(value: unknown): boolean {
  if (!isObject(value)) return false
  const { cidr, ...others } = value
  const isKnown = ([name, text]: [string, unknown]) => /^(vrf|range)$/.test(name) && isText(text)
  return isCidr(cidr) && Object.entries(others).every(isKnown)
}

const isRoute: Test = value => isObject(value) && isCidr(value.dst)
const isAttachment: Test = value =>
  isObject(value) && isText(value.containerID) && isText(value.ifname)
const hasAddress: Test = value => isObject(value) && isCidr(value.address)

const options: { readonly [name in keyof Options | 'type']-?: readonly [Test, string] } = {
  type: [optional(isText), 'a name'],
  servers: [listOf(isUrl, 1), 'a list of URLs, such as ["https://ipam-1:8080"]'],
  networks: [listOf(isSource, 1), 'a list of {"cidr"}, each with an optional "vrf" and "range"'],
  token_file: [optional(isText), 'a path'],
  ca_file: [optional(isText), 'a path'],
  node_file: [optional(isText), 'a path'],
  routes: [optional(listOf(isRoute, 0)), 'a list such as [{"dst": "0.0.0.0/0"}]'],
  dns: [optional(isObject), 'an object'],
  sticky: [optional(isBoolean), 'true or false'],
  cluster: [optional(isName), 'a name of letters, digits, dots, dashes and underscores'],
  inherit: [optional(isBoolean), 'true or false'],
}

/** @throws CniError */
export function parseJson(text: string): Fields {
  try {
    const value: unknown = JSON.parse(text)
    if (isObject(value)) return value
  } catch (error) {
    throw new CniError('json', `the configuration is not JSON: ${(error as Error).message}`)
  }
  throw new CniError('json', 'the configuration is not a JSON object')
}

/** @throws CniError */
export function checkConfiguration(fields: Fields): Configuration {
  const { ipam } = fields
  if (!isObject(ipam)) throw new CniError('configuration', 'the configuration has no object ipam')
  const unknown = Object.keys(ipam).find(name => !Object.hasOwn(options, name))
  if (unknown !== undefined) throw new CniError('configuration', `ipam.${unknown} is not an option`)
  for (const [name, [test, expected]] of Object.entries(options))
    demand(test(ipam[name]), `ipam.${name} must be ${expected}`)
  demand(optional(isText)(fields.name), 'name must be a text')
  const configuration = fields as Configuration
  const { runtimeConfig, args, prevResult } = configuration
  for (const ips of [runtimeConfig?.ips, args?.cni?.ips])
    demand(optional(listOf(isText, 0))(ips), 'ips must be a list of addresses')
  demand(optional(listOf(hasAddress, 0))(prevResult?.ips), 'prevResult.ips must have addresses')
  demand(
    optional(listOf(isAttachment, 0))(configuration['cni.dev/valid-attachments']),
    'cni.dev/valid-attachments must be a list of {"containerID", "ifname"}',
  )
  return configuration
}

export function demand(condition: boolean, message: string): asserts condition {
  if (!condition) throw new CniError('configuration', message)
}

/** Without its prefix length, if it has one. */
export function addressOf(text: string): string {
  return text.replace(/\/\d+$/, '')
}
