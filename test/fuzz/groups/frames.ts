// What nodes send each other. A malformed frame must be refused or ignored, and only a well-formed Raft message that
// violates the protocol may fail an assertion.
import { applicationFrames, forwardedCommands } from '../frames/application.js'
import { handshakeFrames, peerIdentities, signedBodies } from '../frames/handshake.js'
import type { Part } from '../frames/part.js'
import { raftFrames, snapshotFrames } from '../frames/raft.js'
import type { FuzzTarget } from '../target.js'

/** Kept inputs select a part by its position, so a new part goes at the end. */
const parts: readonly Part[] = [
  handshakeFrames,
  signedBodies,
  peerIdentities,
  raftFrames,
  snapshotFrames,
  applicationFrames,
  forwardedCommands,
]

export function createTarget(): FuzzTarget {
  return {
    seeds: parts.flatMap(({ seeds }, index) =>
      seeds.map(seed => Buffer.concat([Buffer.of(index), seed])),
    ),
    keywords: [
      ...['null', 'true', 'false', '[]', '{}', '""', '-1', '1e999', '9007199254740991', '\\u0000'],
      ...['"refusal"', '"stopped"', '"leaderless"', '"copy"', '"identity"', '"wrong-cluster"'],
      ...['__proto__', 'constructor', 'toString', '"isUnusedFounder":true,'],
    ],
    inputBytesMax: 2048,
    run: input => parts[(input[0] ?? 0) % parts.length]?.run(input.subarray(1)) ?? 'refusal',
  }
}
