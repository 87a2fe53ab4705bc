// Texts for the non-network pages, loaded when the first of them opens.
import { textsOf } from '../look/words'
import { moreEn } from './more-en'

export const say = await textsOf(moreEn, {
  zh: async () => (await import('./more-zh')).moreZh,
})
