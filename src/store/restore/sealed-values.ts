// Reads and replaces the sealed values of a state file that is not in use, for a restore under another secret. They
// are in no history and no stored outcome, so nothing else has to change with them.
import { isSealed } from '../../ledger/index.js'
import { openStateAt } from '../open-state.js'

const CACHE_BYTES = 1 << 20

/** Without the signing keys, which a restore drops. */
const places = {
  webhook: { table: 'webhooks', column: 'secret' },
  webhookUrl: { table: 'webhooks', column: 'secret_url' },
  webhookHeader: { table: 'webhooks', column: 'authorization' },
  tsig: { table: 'zones', column: 'tsig_secret' },
  updateKey: { table: 'zone_keys', column: 'secret' },
  smtp: { table: 'settings', column: 'smtp_password' },
} as const

export type SealedKind = keyof typeof places

export type SealedValue = {
  readonly kind: SealedKind
  /** Of its row. */
  readonly id: number
  readonly text: string
}

/** Leaves out what an early release stored as plaintext: the node seals that by itself. */
export function readSealedValues(databasePath: string): readonly SealedValue[] {
  const db = openStateAt(databasePath, CACHE_BYTES)
  try {
    return (Object.keys(places) as SealedKind[]).flatMap(kind => {
      const { table, column } = places[kind]
      const query = `SELECT id, ${column} AS text FROM ${table} WHERE ${column} IS NOT NULL`
      const rows = db.prepare<[], Omit<SealedValue, 'kind'>>(query).all()
      return rows.filter(({ text }) => isSealed(text)).map(row => ({ kind, ...row }))
    })
  } finally {
    db.close()
  }
}

/** In one transaction. */
export function replaceSealedValues(databasePath: string, values: readonly SealedValue[]): void {
  const db = openStateAt(databasePath, CACHE_BYTES)
  try {
    db.transaction(() => {
      for (const { kind, id, text } of values) {
        const { table, column } = places[kind]
        db.prepare(`UPDATE ${table} SET ${column} = ? WHERE id = ?`).run(text, id)
      }
    }).immediate()
    db.pragma('wal_checkpoint(TRUNCATE)')
  } finally {
    db.close()
  }
}
