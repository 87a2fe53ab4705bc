// Texts for the import page, loaded with it.
import { textsOf } from '../look/words'
import { importEn } from './import-en'

export const say = await textsOf(importEn, {
  zh: async () => (await import('./import-zh')).importZh,
})
