// Takes or renews a DHCP lease as a node would, for a client whose MAC is made of the address.
import type { Allocation } from '../../../src/ledger/index.js'
import { expectResult, resultOf } from '../../../src/service/index.js'
import type { StoreGateway } from '../../support/store-gateway.js'

export function lease(
  gateway: Pick<StoreGateway, 'apply'>,
  networkId: number,
  ip: string,
  hostname: string,
): Allocation {
  const bytes = [2, 0, ...ip.split('.')].map(byte => Number(byte).toString(16).padStart(2, '0'))
  const client = { key: `01${bytes.join('')}`, mac: bytes.join(':'), hostname }
  const result = resultOf(gateway.apply({ type: 'dhcp.lease', networkId, ip, ...client }))
  return expectResult(result, 'allocation').allocation
}
