// Encodes a request as a log entry: a format byte, then compact arrays. A format never changes; a new layout gets a new
// number, and old ones stay readable as long as a log may contain them.
import {
  type ActionLink,
  COMMAND_VERSION,
  type IdempotencyKey,
  type Request,
} from '../../ledger/index.js'
import { assert } from '../../lib/index.js'
import { decodeCommand, encodeCommand } from './command-codec.js'
import { FieldReader } from './field-reader.js'
import { packWithFormat, unpackWithFormat } from './packed.js'
import { principalFields, readPrincipal } from './principal-codec.js'

const REQUEST_FORMAT = 1
/** Format 1 with the principal (the authenticated caller) appended. */
const PRINCIPAL_FORMAT = 2
/** Format 1 with the principal or null appended, and then the action's id or the revision that the request continues. */
const ACTION_FORMAT = 3

/**
 * Also validates the request, so a bad value is rejected here instead of halting every node when it is applied.
 * @throws an error whose message is a full sentence
 */
export function encodeRequest(request: Request): Uint8Array {
  // A session is one run of a node's process, and `start` counts the runs. `sequence` numbers the session's requests;
  // `awaitedFrom` is the lowest of them that still awaits a response.
  const { version, session, sequence, awaitedFrom, origin, idempotency, command } = request
  const fields = [
    version,
    session.nodeId,
    session.start,
    sequence,
    awaitedFrom,
    origin.actor,
    origin.clientAddress,
    origin.userAgent,
    idempotency === null ? null : [idempotency.scopeHash, idempotency.requestHash],
    encodeCommand(command),
  ]
  const { principal, action } = request
  const format = formatOf(request)
  if (format !== REQUEST_FORMAT) fields.push(principal && principalFields(principal))
  if (action !== undefined) fields.push('id' in action ? action.id : action.afterRevision)
  // Reading the fields back validates them.
  readRequest(fields)
  // Copied out of Node's buffer pool: a request stays in the log for a long time, and would pin the whole slab.
  return new Uint8Array(packWithFormat(format, fields))
}

function formatOf({ principal, action }: Request): number {
  if (action !== undefined) return ACTION_FORMAT
  return principal === null ? REQUEST_FORMAT : PRINCIPAL_FORMAT
}

/**
 * The version of a request that `encodeRequest` has just validated. It is the first field, and a number below 128 is its
 * own byte, after the format and the header of the array.
 */
export function versionOfOwnRequest(bytes: Uint8Array): number {
  const version = bytes[2] ?? 0
  assert(version >= 1 && version <= COMMAND_VERSION, 'a request begins with its version')
  return version
}

/** @throws a readable error if the bytes are corrupt or a newer version wrote them */
export function decodeRequest(bytes: Uint8Array): Request {
  const first = bytes[0]
  const format = first === PRINCIPAL_FORMAT || first === ACTION_FORMAT ? first : REQUEST_FORMAT
  return readRequest(unpackWithFormat(format, bytes, 'A request in the log'))
}

function readRequest(values: unknown): Request {
  const fields = new FieldReader(values, 'A request')
  // Each call reads the next field; `count` reads a non-negative integer.
  const version = fields.count()
  if (version > COMMAND_VERSION) {
    throw new Error(
      `A request has command version ${version}, and this program knows versions up to ${COMMAND_VERSION}: upgrade this node.`,
    )
  }
  const request: Request = {
    version,
    session: { nodeId: fields.count(), start: fields.count() },
    sequence: fields.count(),
    awaitedFrom: fields.count(),
    origin: {
      actor: fields.text(),
      clientAddress: fields.textOrNull(),
      userAgent: fields.textOrNull(),
    },
    idempotency: readIdempotency(fields.raw()),
    command: decodeCommand(fields.raw()),
    principal:
      fields.hasMore() && !fields.skipNull() ? readPrincipal(fields.fields('A principal')) : null,
  }
  const action = fields.hasMore() ? readActionLink(fields.raw()) : null
  fields.end()
  return action === null ? request : { ...request, action }
}

function readActionLink(value: unknown): ActionLink {
  const fields = new FieldReader([value], "A request's action")
  return typeof value === 'string' ? { id: fields.text() } : { afterRevision: fields.count() }
}

function readIdempotency(value: unknown): IdempotencyKey | null {
  if (value === null) return null
  const fields = new FieldReader(value, 'An idempotency key')
  const key = { scopeHash: fields.text(), requestHash: fields.text() }
  fields.end()
  return key
}
