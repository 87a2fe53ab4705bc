// Tests the codec of the frames in which a follower forwards commands to the leader: round trips and invalid input.
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import {
  decodeForwardFrame,
  encodeForwardFrame,
  FORWARD_BYTES_MAX,
  FORWARD_COMMANDS_MAX,
  type ForwardFrame,
  splitIntoFrames,
} from '../../src/gateway/forward-frame.js'
import { runs } from '../support/depth.js'
import { t } from '../support/tap.js'

const count = fc.integer({ min: 0, max: Number.MAX_SAFE_INTEGER })
/** `start` is the forwarding node's start count, which tells its runs apart. `sequence` numbers its commands. */
const frame: fc.Arbitrary<ForwardFrame> = fc.oneof(
  fc.record({
    type: fc.constant('forward' as const),
    start: count,
    commands: fc.array(fc.record({ sequence: count, bytes: fc.uint8Array() })),
  }),
  fc.record({
    type: fc.constant('refused' as const),
    start: count,
    reason: fc.constantFrom('not-leader' as const, 'overloaded' as const, 'unreadable' as const),
    sequences: fc.array(count),
  }),
)

function comparable(frame: ForwardFrame | null) {
  if (frame?.type !== 'forward') return { ...frame }
  const commands = frame.commands.map(({ sequence, bytes }) => ({ sequence, bytes: [...bytes] }))
  return { ...frame, commands }
}

t.test('a frame survives encoding and decoding', async () => {
  await fc.assert(
    fc.property(frame, frame => {
      assert.deepEqual(comparable(decodeForwardFrame(encodeForwardFrame(frame))), comparable(frame))
    }),
    runs(200),
  )
})

t.test('arbitrary bytes decode to null or to a valid frame', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 64 }), bytes => {
      const decoded = decodeForwardFrame(bytes)
      // Random bytes may happen to be a valid frame, which must then survive a round trip.
      if (decoded !== null) assert.ok(decodeForwardFrame(encodeForwardFrame(decoded)) !== null)
    }),
    runs(2_000),
  )
})

t.test('decoding a truncated or corrupted frame never throws', async t => {
  await fc.assert(
    fc.property(frame, fc.nat(), fc.nat(255), (frame, at, value) => {
      const bytes = encodeForwardFrame(frame)
      const place = at % bytes.length
      t.doesNotThrow(() => decodeForwardFrame(bytes.subarray(0, place)))
      t.equal(decodeForwardFrame(bytes.subarray(0, place)), null)
      const changed = Uint8Array.from(bytes)
      changed[place] = value
      decodeForwardFrame(changed)
    }),
    runs(300),
  )
})

t.test('frames with invalid fields are refused', async t => {
  const many = Array.from({ length: FORWARD_COMMANDS_MAX + 1 }, (_, at) => at)
  const refused = { type: 'refused', start: 1, reason: 'overloaded' } as const
  t.ok(decodeForwardFrame(encodeForwardFrame({ ...refused, sequences: many.slice(1) })))
  const sequence = 1
  const bytes = new Uint8Array(1)
  for (const [what, frame] of [
    ['too many sequences', { ...refused, sequences: many }],
    ['a negative sequence', { ...refused, sequences: [-1] }],
    ['a fractional sequence', { ...refused, sequences: [0.5] }],
    ['an unknown reason', { ...refused, reason: 'tired', sequences: [1] }],
    ['no start', { ...refused, start: null, sequences: [1] }],
    ['text for bytes', { type: 'forward', start: 1, commands: [{ sequence, bytes: 'text' }] }],
    ['no bytes', { type: 'forward', start: 1, commands: [{ sequence }] }],
    ['text for a start', { type: 'forward', start: '1', commands: [{ sequence, bytes }] }],
  ] as const) {
    t.equal(decodeForwardFrame(encodeForwardFrame(frame as unknown as ForwardFrame)), null, what)
  }
})

t.test(
  'splitting into frames keeps the order, loses nothing, and respects the limits',
  async () => {
    const sizes = fc.oneof(
      fc.array(fc.integer({ min: 1, max: 1 << 21 }), { maxLength: 12 }),
      fc.array(fc.integer({ min: 1, max: 20 }), {
        minLength: 1_000,
        maxLength: 2_100,
        size: 'max',
      }),
    )
    await fc.assert(
      fc.property(sizes, sizes => {
        const commands = sizes.map((size, sequence) => ({ sequence, bytes: new Uint8Array(size) }))
        const parts = splitIntoFrames(commands)
        assert.ok(parts.flat().every((command, at) => command === commands[at]))
        assert.equal(parts.flat().length, commands.length)
        for (const part of parts) {
          const bytes = part.reduce((sum, command) => sum + command.bytes.length, 0)
          assert.ok(part.length > 0 && part.length <= FORWARD_COMMANDS_MAX)
          assert.ok(bytes <= FORWARD_BYTES_MAX || part.length === 1)
        }
      }),
      runs(30),
    )
  },
)
