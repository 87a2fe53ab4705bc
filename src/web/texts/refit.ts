// Texts for the form that resizes, splits, merges or moves a network, loaded with it.
import { textsOf } from '../look/words'
import { refitEn } from './refit-en'

export const say = await textsOf(refitEn, {
  zh: async () => (await import('./refit-zh')).refitZh,
})
