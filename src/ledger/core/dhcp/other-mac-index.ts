// Keeps the index of further MACs in step with history, so that no rule can forget it.

import type { Image } from '../../records/image.js'
import type { Change } from '../history/change.js'
import type { DhcpRows } from './leases.js'

export function indexOtherMacs(rows: DhcpRows, { entityId: id, before, after }: Change): void {
  const write = (how: 'add' | 'remove', image: Image | null) => {
    if (image?.status === 'allocated' && Array.isArray(image.other_macs))
      rows.indexOtherMacs(how, { id, networkId: Number(image.network_id) }, image.other_macs)
  }
  write('remove', before)
  write('add', after)
}
