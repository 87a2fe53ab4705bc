// The single row of the settings table.
import { type CatalogueRows, SETTINGS_ID, type Settings } from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { tablelessCodecs } from '../records/stored-tables.js'
import { upsertSql } from './upsert-sql.js'

const { settings: settingsCodec } = tablelessCodecs
export const SETTINGS_COLUMNS = `id, ${settingsCodec.columns}`

/** Returns null if no settings have been saved yet. */
export function readSettings(db: Database): Settings | null {
  const row = db.prepare(`SELECT ${settingsCodec.columns} FROM settings`).raw().get()
  return row === undefined ? null : settingsCodec.fromRow(row as unknown[])
}

export class SqliteCatalogueRows implements CatalogueRows {
  readonly #putSettings: Statement<unknown[]>

  constructor(db: Database) {
    this.#putSettings = db.prepare(upsertSql('settings', SETTINGS_COLUMNS))
  }

  saveSettings(settings: Settings): void {
    this.#putSettings.run(SETTINGS_ID, ...settingsCodec.toRow(settings))
  }
}
