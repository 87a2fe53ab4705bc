// The storage interface for the settings; they are read once at startup.
import type { Settings } from './entities.js'

export interface CatalogueRows {
  /** There is one row at most. */
  saveSettings(settings: Settings): void
}
