// Tests the backup format: a backup reads back unchanged in chunks of any size, and any wrong or missing byte is
// detected and located.
import { createHash } from 'node:crypto'
import * as fc from 'fast-check'
import { encodeHeader, encodeTrailer, sha256 } from '../../src/backup/format.js'
import {
  BackupDamagedError,
  type BackupHeader,
  type BackupMetadata,
  BackupReader,
  backupFileSize,
  writeBackup,
} from '../../src/backup/index.js'
import { runs } from '../support/depth.js'
import { t } from '../support/tap.js'

const MIB = 1 << 20

function factsOf(state: Uint8Array): BackupMetadata {
  return {
    clusterId: 7,
    clusterUuid: 'c-1',
    index: 4711,
    term: 3,
    timeMs: Date.UTC(2024, 0, 15),
    nodeId: 2,
    version: '1.0.0',
    stateBytes: state.length,
    stateSha256: createHash('sha256').update(state).digest('hex'),
  }
}

async function backupOf(state: Uint8Array): Promise<Buffer> {
  const pieces: Uint8Array[] = []
  const read = async (offset: number, bytes: number) => state.slice(offset, offset + bytes)
  for await (const piece of writeBackup(factsOf(state), { read })) pieces.push(piece)
  return Buffer.concat(pieces)
}

function readBack(
  file: Uint8Array,
  pieceBytes = file.length,
): { header: BackupHeader; state: Buffer } {
  const reader = new BackupReader()
  const state: Uint8Array[] = []
  for (let at = 0; at < file.length; at += pieceBytes)
    state.push(reader.push(file.subarray(at, at + pieceBytes)))
  return { header: reader.end(), state: Buffer.concat(state) }
}

/** The error from reading a damaged backup. Throws if it reads without one. */
function damageOf(file: Uint8Array): BackupDamagedError {
  try {
    readBack(file)
  } catch (error) {
    if (error instanceof BackupDamagedError) return error
    throw error
  }
  throw new Error('the damage was not seen')
}

/** Sample bytes that stand in for the state database. */
function sampleState(bytes: number): Buffer {
  return Buffer.from(Uint8Array.from({ length: bytes }, (_, at) => (at * 7 + (at >> 8)) & 0xff))
}

t.test('a backup reads back unchanged, in chunks of any size', async t => {
  for (const bytes of [0, 1, MIB - 1, MIB, MIB + 1, 2 * MIB + 5]) {
    const state = sampleState(bytes)
    const file = await backupOf(state)
    t.equal(
      file.length,
      backupFileSize(factsOf(state)),
      `${bytes} bytes: the length is known in advance`,
    )
    for (const piece of [file.length, MIB + 3, 4096, 700]) {
      const { header, state: stateRead } = readBack(file, piece)
      const { headerBytes, ...facts } = header
      t.same(facts, factsOf(state))
      t.equal(file[headerBytes - 1], 10, "the state starts after the header's newline")
      t.ok(stateRead.equals(state), `${bytes} bytes in pieces of ${piece}`)
    }
  }
  t.ok(readBack(await backupOf(sampleState(300)), 1).state.equals(sampleState(300)), 'byte by byte')
})

t.test('any single changed byte is detected', async t => {
  const file = await backupOf(sampleState(3000))
  await fc.assert(
    fc.property(fc.nat(file.length - 1), fc.integer({ min: 1, max: 255 }), (at, mask) => {
      const damaged = Buffer.from(file)
      damaged.writeUInt8(damaged.readUInt8(at) ^ mask, at)
      damageOf(damaged)
    }),
    runs(2000),
  )
  t.end()
})

t.test('a truncated file is distinguished from a corrupt one', async t => {
  const file = await backupOf(sampleState(3000))
  await fc.assert(
    fc.property(fc.nat(file.length - 1), length => {
      const { code, message } = damageOf(file.subarray(0, length))
      // Below 15 bytes, too little of the header is left to recognize a backup.
      return length < 15
        ? code === 'no-backup'
        : code === 'truncated' && message.includes(`${length}`)
    }),
    runs(500),
  )
  t.end()
})

t.test('the error locates the damage', async t => {
  const file = await backupOf(sampleState(2 * MIB + 5))
  const stateStart = file.indexOf(10) + 1
  const flip = (at: number) => {
    const damaged = Buffer.from(file)
    damaged.writeUInt8(damaged.readUInt8(at) ^ 1, at)
    return damageOf(damaged).message
  }
  t.match(
    flip(stateStart + MIB + 17),
    `between bytes ${stateStart + MIB} and ${stateStart + 2 * MIB - 1}`,
  )
  t.match(
    flip(stateStart + 2 * MIB + 1),
    `between bytes ${stateStart + 2 * MIB} and ${stateStart + 2 * MIB + 4}`,
  )
  t.match(
    flip(file.length - 80),
    `between bytes ${stateStart + 2 * MIB + 5} and ${file.length - 1}`,
  )
  t.match(flip(stateStart - 10), `between bytes 0 and ${stateStart - 1}: its first line`)
  t.match(
    damageOf(file.subarray(0, stateStart + MIB)).message,
    `ends at byte ${stateStart + MIB} of`,
  )
  t.match(damageOf(Buffer.concat([file, file.subarray(0, 1)])).message, /longer than/)
  t.match(damageOf(Buffer.from('SQLite format 3\0')), { code: 'no-backup' })
  t.match(damageOf(Buffer.alloc(10_000, 65)), { code: 'no-backup' })
  t.match(damageOf(Buffer.alloc(0)), { code: 'no-backup', message: 'The backup is empty.' })
  t.match(damageOf(Buffer.from('{"ipam_backup":2}\n')), { code: 'format-unknown' })
  t.end()
})

t.test('an edited header or trailer is refused with its cause', async t => {
  const state = sampleState(10)
  const header = encodeHeader(factsOf(state)).toString()
  const withChecksums = (line: string): Buffer => {
    const trailer = encodeTrailer(sha256(Buffer.from(line)), [sha256(state)])
    return Buffer.concat([Buffer.from(line), state, trailer])
  }
  const edited = (from: RegExp, to: string) => damageOf(withChecksums(header.replace(from, to)))
  for (const bytes of [1e14, Number.MAX_SAFE_INTEGER])
    t.match(edited(/"state_bytes":10/, `"state_bytes":${bytes}`), { code: 'truncated' })
  t.match(edited(/[0-9a-f]{64}/, '0'.repeat(64)).message, /does not have the SHA-256/)
  for (const format of ['{}', '{"toString":0}'])
    t.match(edited(/1/, format).message, /its first line has been altered/)
  t.match(edited(/}/, `}${' '.repeat(4096)}`).message, /its first line has been altered/)
  const file = withChecksums(header).toString('latin1')
  const noHash = file.replace(`["${sha256(state)}"]`, `[${'{"toString":0}'.padEnd(66)}]`)
  t.match(damageOf(Buffer.from(noHash, 'latin1')).message, /its checksums have been altered/)
})
