// The storage interface for the settings; they are read once when the node opens.
import type { Settings } from './nouns.js'

export interface CatalogueRows {
  /** There is one row at most. */
  saveSettings(settings: Settings): void
}
