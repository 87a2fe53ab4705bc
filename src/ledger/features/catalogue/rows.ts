// The storage interface for the system settings, which are part of the catalogue (with tags and custom fields). It has
// no read method, as they are loaded once at startup.
import type { Settings } from '../../core/catalogue/entities.js'

export interface CatalogueRows {
  /** There is one row at most. */
  saveSettings(settings: Settings): void
}
