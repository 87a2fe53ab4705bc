// Chinese texts for the form that resizes, splits, merges or moves a network.
import type { Text } from '../look/words'
import type { refitEn } from './refit-en'

export const refitZh: { readonly [key in keyof typeof refitEn]: Text } = {
  refit: '调整大小、拆分、合并、移动',
  toSize: '调整为',
  splitInto: '拆分为',
  nParts: '{n} 个 /{length} 网段',
  mergeWith: '合并',
  moveTo: '移动到 VRF',
}
