// English texts for the form that resizes, splits, merges or moves a network.
import type { Text } from '../look/words'

export const refitEn = {
  refit: 'Resize, split, merge, move',
  toSize: 'Resize to',
  splitInto: 'Split into',
  nParts: '{n} networks /{length}',
  mergeWith: 'Merge with',
  moveTo: 'Move to VRF',
} satisfies Record<string, Text>
