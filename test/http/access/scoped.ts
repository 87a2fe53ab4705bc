// A plan of which the member anna has a part, for the tests of scoped reads.
import type { Test } from 'tap'
import type { Level, Scope } from '../../../src/ledger/index.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { Harness, type Reply } from '../harness.js'
import { startOffice } from '../subnet/office.js'

export type Ask = (request: string, body?: unknown, headers?: object) => Promise<Reply>

export const inDefault = (cidr: string): Scope => ({ kind: 'cidr', id: 1, cidr })

/** net-1 is 10.0.0.0/8, which holds net-2 (10.1.0.0/16) with net-3 (10.1.2.0/24), and net-4 (10.2.0.0/24). */
export async function startScoped(t: Test, level: Level = 'allocate', version?: number) {
  const gateway = await StoreGateway.open(':memory:', version)
  const office = await startOffice(t, { auth: 'required' }, new Harness(gateway))
  t.teardown(() => gateway.store.close())
  const asking =
    (token: string): Ask =>
    (request, body, headers = {}) => {
      const [method = '', path = ''] = request.split(' ')
      const url = path.startsWith('/') ? path : `/api/v1/${path}`
      return office.callWithToken(token, method, url, body, headers)
    }
  await office.addUser('anna', 'member')
  const [admin, anna] = [asking(await office.token('admin')), asking(await office.token('anna'))]
  const make = async (path: string, body: object) => {
    const { status, json, text } = await admin(`POST ${path}`, body)
    if (status >= 300) throw new Error(text)
    return json
  }
  const grant = (scope: Scope, given = level, username = 'anna') => {
    const limits = { ownOnly: false, addressesMax: null, prefixLengthMin: null }
    const to = { userId: office.user(username).id, teamId: null }
    gateway.apply({ type: 'grant.create', ...to, scope, level: given, ...limits })
  }
  for (const cidr of ['10.0.0.0/8', '10.1.0.0/16', '10.1.2.0/24', '10.2.0.0/24'])
    await make('networks', { cidr })
  grant(inDefault('10.1.0.0/16'))
  return { office, gateway, asking, admin, anna, make, grant }
}

/** One field of each row of a list. */
export async function listed(ask: Ask, path: string, field: string): Promise<unknown[]> {
  const { json, text } = await ask(`GET ${path}`)
  if (!Array.isArray(json)) throw new Error(text)
  return json.map(row => row[field])
}
