// Request bodies for cluster membership changes.
import { isIP } from 'node:net'
import { Type } from '@sinclair/typebox'
import { invalidValueError } from '../../../answer/api-error.js'
import { noExtraFields } from '../../../answer/schema-parts.js'

const nodeId = { minimum: 1, maximum: Number.MAX_SAFE_INTEGER }
const address = { minLength: 1, maxLength: 300 }

export const NewMember = Type.Object(
  {
    node_id: Type.Integer(nodeId),
    addr: Type.String({ ...address, description: 'host:port of its Raft link.' }),
    api_addr: Type.Optional(
      Type.String({
        ...address,
        description: 'host:port of its HTTP API; by default the node is asked for it.',
      }),
    ),
    voting: Type.Optional(
      Type.Boolean({
        description:
          'False for a non-voting node, which serves clients but never votes or leads. By default a replacement inherits the setting, and any other node votes.',
      }),
    ),
  },
  { title: 'NewMember', ...noExtraFields },
)

export const Replacement = Type.Object(
  {
    old_node_id: Type.Integer({ ...nodeId, description: 'The member to remove.' }),
    ...NewMember.properties,
  },
  { title: 'Replacement', ...noExtraFields },
)

/** Cancels the removal of a member. */
export const KeepRequest = Type.Object(
  { node_id: Type.Integer({ ...nodeId, description: 'The member to keep.' }) },
  { title: 'Kept', ...noExtraFields },
)

/** Transfers leadership. */
export const Transfer = Type.Object(
  {
    node_id: Type.Optional(
      Type.Integer({
        ...nodeId,
        description: 'The next leader; default: the most up-to-date voter.',
      }),
    ),
  },
  { title: 'Transfer', ...noExtraFields },
)

/** @throws ApiError 400 */
export function checkAddress(field: string, text: string): void {
  const colon = text.lastIndexOf(':')
  const host = text.slice(0, colon)
  const port = text.slice(colon + 1)
  const isValidHost = host.startsWith('[')
    ? host.endsWith(']') && isIP(host.slice(1, -1)) === 6
    : /^[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?$/.test(host)
  if (colon < 0 || !isValidHost || !/^[1-9]\d{0,4}$/.test(port) || Number(port) > 65_535)
    throw invalidValueError(field, text, 'it must be host:port, with a port from 1 to 65535')
  if (host.includes('..') || !URL.canParse(`ws://${text.replace(/%.*\]/, ']')}`))
    throw invalidValueError(field, text, 'its host must be a valid IP address or host name')
}

/** Also refuses addresses to which no TCP connection can be opened. @throws ApiError 400 */
export function checkDialable(field: string, text: string): void {
  checkAddress(field, text)
  // Nodes connect by URL, and a URL cannot contain an IPv6 zone.
  if (text.includes('%') || !isUnicastHost(new URL(`ws://${text}`).hostname))
    throw invalidValueError(field, text, 'it must be one at which other machines reach the node')
}

/** @param host as normalised by `URL`, so that each address has only one spelling */
function isUnicastHost(host: string): boolean {
  if (isIP(host) !== 4) return !/^\[(::\]|::ffff:0:0\]|ff[\da-f]{2}:)/.test(host)
  const firstOctet = Number.parseInt(host, 10)
  const isMulticast = firstOctet >= 224 && firstOctet < 240
  return !isMulticast && host !== '0.0.0.0' && host !== '255.255.255.255'
}
