// Backup files, and the restore of the state in them. The first byte of an input selects what the rest of it is.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { BackupReader } from '../../../src/backup/index.js'
import { Store } from '../../../src/store/index.js'
import { membership, silentLog } from '../../store/support.js'
import { readGoldenLog } from '../../support/golden-log.js'
import { DamageableState } from '../backup/damage.js'
import { headerOf, readFile, readRepairedFile, withTrailer } from '../backup/file.js'
import { restore } from '../backup/restore.js'
import type { FuzzTarget, Outcome } from '../target.js'

/** This log is short, and has DHCP scopes, zones, users and packed history. */
const GOLDEN_LOG = 14
const SMALL_STATE = Buffer.from('state')
const EDITS = [
  ...['state.cluster 0 1 100', 'state.cluster 0 13 "a"', 'state.applied_term 0 0 1'],
  ...['state.cluster 0 3 []', '400000 00', '16 1000', '7 0 0 1', '77 1 0 null', '150 2 1 "a"'],
]

async function currentState(): Promise<Uint8Array> {
  const options = { directory: ':memory:', cachePagesBytes: 4 << 20, initialMembership: membership }
  const store = await Store.open(options, { log: silentLog })
  await store.apply(readGoldenLog(GOLDEN_LOG).entries)
  const image = store.serialize()
  await store.close()
  return image
}

export async function createTarget(): Promise<FuzzTarget> {
  const folder = mkdtempSync(join(tmpdir(), 'ipam-fuzz-backup-'))
  const released = gunzipSync(readFileSync(join('test', 'fixtures', 'backup-2126.gz')))
  const restoreDamaged = (image: Uint8Array) => {
    const state = new DamageableState(image)
    return (edit: Buffer): Outcome | Promise<Outcome> => {
      const damaged = state.damaged(edit.toString())
      return damaged === null ? 'refusal' : restore(damaged, folder)
    }
  }
  const modes: Readonly<Record<string, FuzzTarget['run']>> = {
    // A whole file, and one whose trailer is computed.
    f: readFile,
    r: readRepairedFile,
    // An edit to a state of this program, and to one that release 1.0.0 wrote.
    c: restoreDamaged(await currentState()),
    o: restoreDamaged(new BackupReader().push(released)),
  }
  const files = [SMALL_STATE, Buffer.alloc(0)].flatMap(state => [
    `f${withTrailer(headerOf(state), state)}`,
    `r${headerOf(state)}${state}`,
  ])
  return {
    seeds: [...files, ...EDITS.flatMap(edit => [`c${edit}`, `o${edit}`])].map(text =>
      Buffer.from(text),
    ),
    keywords: ['null', 'true', '[]', '{}', '""', '-1', '0.5', '9007199254740991', '{"toString":0}'],
    inputBytesMax: 8192,
    run: input => modes[input.toString('latin1', 0, 1)]?.(input.subarray(1)) ?? 'refusal',
    close: () => rmSync(folder, { recursive: true, force: true }),
  }
}
