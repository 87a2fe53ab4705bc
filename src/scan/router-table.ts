// A router's two tables of neighbours, read by SNMP (RFC 4293). Loaded only for --router.
import { isIPv6 } from 'node:net'
import snmp, { type Session, type Varbind } from 'net-snmp'
import type { TableRow } from './findings.js'
import type { SnmpAccess } from './snmp-access.js'

/** ipNetToPhysicalEntry, indexed by interface, kind of address, its length and its bytes. */
const PHYSICAL: Layout = {
  mac: '1.3.6.1.2.1.4.35.1.4',
  type: '1.3.6.1.2.1.4.35.1.6',
  state: '1.3.6.1.2.1.4.35.1.7',
  addressAt: 3,
}
/** The older ipNetToMediaEntry, indexed by interface and the four bytes. */
const MEDIA: Layout = {
  mac: '1.3.6.1.2.1.4.22.1.2',
  type: '1.3.6.1.2.1.4.22.1.4',
  state: null,
  addressAt: 1,
}
const DYNAMIC = 3
/** Reachable; and unknown, which is all that most routers say of IPv4. */
const FRESH_STATES: readonly unknown[] = [1, 6, undefined]
const STALE = 2
/** Delay and probe. */
const PROBED_STATES: readonly unknown[] = [3, 4]
const ROWS_PER_REQUEST = 40
const ROWS_MAX = 500_000
const PATIENCE = { timeout: 2000, retries: 1 }

type Column = ReadonlyMap<string, Varbind['value']>
/** The columns' OIDs. `addressAt`: how many numbers of an index come before the address. */
type Layout = {
  readonly mac: string
  readonly type: string
  readonly state: string | null
  readonly addressAt: number
}
type Table = {
  readonly macs: Column
  readonly types: Column
  readonly states: Column
  readonly addressAt: number
}

/** @throws Error */
export async function readRouterTable(host: string, access: SnmpAccess): Promise<TableRow[]> {
  const session = openSession(host, access)
  // Emitted for a packet that cannot be read. The request then runs into its timeout.
  session.on('error', () => {})
  try {
    const [newer, older] = [await readTable(session, PHYSICAL), await readTable(session, MEDIA)]
    // A router knows at least the neighbour through which it answers.
    if (newer.macs.size + older.macs.size === 0)
      throw new Error('it shows no table: allow the view 1.3.6.1.2.1.4')
    // Some routers have only IPv6 in the newer table. Where both have an address, only the newer knows if it is stale.
    const inNewer = new Set([...newer.types.keys()].map(index => addressIn(index, newer)))
    return [...rowsOf(newer), ...rowsOf(older).filter(({ ip }) => !inNewer.has(ip))]
  } catch (error) {
    if ((error as Error).name !== 'RequestTimedOutError') throw error
    const secret = 'community' in access ? 'IPAM_SNMP_COMMUNITY' : 'the passwords and protocols'
    throw new Error(`no answer: check ${secret}, and that this machine may ask at UDP port 161`)
  } finally {
    session.close()
  }
}

function openSession(host: string, access: SnmpAccess): Session {
  const options = { ...PATIENCE, transport: isIPv6(host) ? 'udp6' : 'udp4' } as const
  if ('community' in access)
    return snmp.createSession(host, access.community, { ...options, version: snmp.Version2c })
  const { user: name, authKey, privKey } = access
  const user = { name, authKey, authProtocol: snmp.AuthProtocols[access.authProtocol] }
  const privacy = privKey
    ? {
        level: snmp.SecurityLevel.authPriv,
        privKey,
        privProtocol: snmp.PrivProtocols[access.privProtocol],
      }
    : { level: snmp.SecurityLevel.authNoPriv }
  return snmp.createV3Session(host, { ...user, ...privacy }, options)
}

/** A column's values by their index. The package's own walk follows a faulty agent for ever. */
async function walk(session: Session, column: string): Promise<Column> {
  const values = new Map<string, Varbind['value']>()
  for (let after = column; values.size < ROWS_MAX;) {
    const page = await new Promise<Varbind[]>((resolve, reject) =>
      session.getBulk([after], 0, ROWS_PER_REQUEST, (error, varbinds) =>
        error ? reject(error) : resolve(varbinds?.flat() ?? []),
      ),
    )
    if (page.length === 0) throw new Error('its table breaks off')
    for (const varbind of page) {
      if (snmp.isVarbindError(varbind) || !varbind.oid.startsWith(`${column}.`)) return values
      const index = varbind.oid.slice(column.length + 1)
      if (values.has(index)) throw new Error('its table goes round in circles')
      values.set(index, varbind.value)
      after = varbind.oid
    }
  }
  throw new Error(`its table has over ${ROWS_MAX} rows`)
}

async function readTable(
  session: Session,
  { mac, type, state, addressAt }: Layout,
): Promise<Table> {
  const macs = await walk(session, mac)
  const read = async (column: string | null): Promise<Column> =>
    column === null || macs.size === 0 ? new Map() : walk(session, column)
  return { macs, types: await read(type), states: await read(state), addressAt }
}

function rowsOf(table: Table): TableRow[] {
  return [...table.macs].flatMap(([index, mac]) => {
    const state = table.states.get(index)
    const [isFresh, isProbed] = [FRESH_STATES.includes(state), PROBED_STATES.includes(state)]
    const isKnown = isFresh || isProbed || state === STALE
    if (!isKnown || table.types.get(index) !== DYNAMIC || !Buffer.isBuffer(mac)) return []
    return [{ ip: addressIn(index, table), mac: inGroups(mac, /../g), isFresh, isProbed }]
  })
}

function addressIn(index: string, { addressAt }: Table): string {
  const bytes = index.split('.').slice(addressAt).map(Number)
  return bytes.length === 16 ? inGroups(Buffer.from(bytes), /.{4}/g) : bytes.join('.')
}

function inGroups(bytes: Buffer, group: RegExp): string {
  return bytes.toString('hex').match(group)?.join(':') ?? ''
}
