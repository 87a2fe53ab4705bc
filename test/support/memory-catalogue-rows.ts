// The part of MemoryRows, the ledger's in-memory storage for tests, that keeps users, tokens and the "catalogue": tags,
// custom fields and settings. The tables come from the base class. An `…Image` is all of their rows, read at once.
import type {
  CatalogueRows,
  Settings,
  StoredCatalogue,
  StoredIdentities,
} from '../../src/ledger/index.js'
import { MemoryPlainRows } from './memory-record-rows.js'

export class MemoryCatalogueRows extends MemoryPlainRows implements CatalogueRows {
  #settings: Settings | null = null

  saveSettings(settings: Settings): void {
    this.#settings = settings
  }

  hasUser(id: number): boolean {
    return this.users.map.has(id)
  }

  identity(): StoredIdentities {
    return {
      users: this.users.all(),
      apiTokens: this.apiTokens.all(),
      signingKeys: this.signingKeys.all(),
      revocations: this.revocations.all(),
      loginFailures: this.loginFailures.all(),
      teams: this.teams.all(),
      grants: this.grants.all(),
    }
  }

  catalogue(): StoredCatalogue {
    return {
      tags: this.tags.all(),
      customFields: this.customFields.all(),
      settings: this.#settings,
    }
  }
}
