import { command, since } from '../../declarations/command.js'
import {
  HOLDER_REQUEST_VERSION,
  HOLDER_VERSION,
  REVERSAL_VERSION,
} from '../../declarations/command-versions.js'
import { flag, maybe, number, oneOf, optional, text } from '../../declarations/field.js'
import { strategies } from '../../declarations/names.js'
import { changes } from '../../declarations/record.js'

const target = { name: text, ifRevision: maybe(number) }

export const poolCommands = {
  /** Adds a pool to the default VRF's network at that CIDR, creating the network if needed. */
  'pool.create': command(22, 3, 'update', {
    name: text,
    cidr: text,
    description: maybe(text),
    strategy: oneOf(strategies),
  }).asStep(3),
  'pool.update': command(23, 3, 'update', {
    ...target,
    set: changes({ description: maybe(text), strategy: oneOf(strategies) }),
  }).asStep(REVERSAL_VERSION),
  /** Releases its blocks and deletes its network; child networks move up. */
  'pool.delete': command(24, 3, 'update', target),
  /** Allocates a free aligned block using the pool's strategy. */
  'block.allocate': command(25, 3, 'allocate', {
    pool: text,
    prefixLength: number,
    description: maybe(text),
    owner: maybe(text),
    ttlMs: maybe(number),
    holder: since(HOLDER_VERSION, optional(text)),
    /** Removes the expiry of the block that the holder already has. */
    permanent: since(HOLDER_REQUEST_VERSION, optional(flag)),
  }).asStep(3),
  /** The CIDR must match a block exactly. */
  'block.release': command(26, 3, 'release', {
    pool: text,
    cidr: text,
    ifRevision: maybe(number),
  }).asStep(3),
}
