// Fixed imports that give each kind of caller every verdict. Drawn files seldom change something inside a drawn grant,
// and every new command in the walk alters what the seeds draw.
import { csvText } from '../../../src/export/formats/table.js'
import { mergeModes } from '../../../src/import/index.js'
import type { Scope } from '../../../src/ledger/index.js'
import { addManagingMember, addTokenFor, type Caller } from './preview-callers.js'
import type { Desk, Upload } from './preview-desk.js'

export type DirectedImport = { readonly upload: Upload; readonly caller: Caller }

export const DIRECTED_FILE = 'a fixed sheet'
/** Apart from the walk's world and the samples. */
const FIRST_OCTETS = '198.19'

/** They must be applied in this order. */
export function directedImports(desk: Desk, admin: Caller): DirectedImport[] {
  const id = Number(desk.node.gateway.store.reads.vrfNamed('default')?.id)
  const scope: Scope = { kind: 'cidr', id, cidr: `${FIRST_OCTETS}.0.0/16` }
  const callers = [admin, addManagingMember(desk, scope), addTokenFor(desk, 'manager', [scope])]
  const turns = callers.flatMap(caller => mergeModes.map(existing => ({ caller, existing })))
  const row = (turn: number, host: number, description: string, status = 'used'): string[] => {
    const network = `${FIRST_OCTETS}.${turn}`
    return [`${network}.${host}`, `${network}.0/24`, description, status]
  }
  const before = turns.flatMap((_, at) => [row(at, 1, 'stays'), row(at, 2, 'old'), row(at, 3, '')])
  return [
    { caller: admin, upload: sheet(before, mergeModes[0]) },
    ...turns.map(({ caller, existing }, at) => {
      const rows = [
        row(at, 1, 'stays'),
        row(at, 2, 'replaced'),
        row(at, 3, 'filled in'),
        row(at, 4, 'new'),
        row(at, 5, '', 'free'),
        row(at, 255, 'the broadcast address'),
      ]
      return { caller, upload: sheet(rows, existing) }
    }),
  ]
}

function sheet(rows: readonly string[][], existing: Upload['options']['existing']): Upload {
  return {
    name: DIRECTED_FILE,
    bytes: Buffer.from(csvText([['IP address', 'Subnet', 'Description', 'Status'], ...rows])),
    options: { vrf: 'default', existing, outside: false },
  }
}
