// The search index as a confined caller sees it.
import type { Finder, StoreView } from '../../store/index.js'
import { closed, type Sight } from './sight.js'

export function scopedFinder(_store: StoreView, sight: Sight): Finder {
  const refuse = closed(sight)
  return {
    addresses: refuse,
    searchOtherVrfs: refuse,
    changes: refuse,
    days: refuse,
    hosts: refuse,
    listing: refuse,
    regionDays: refuse,
  }
}
