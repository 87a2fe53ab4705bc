// Has etcd do the work of an allocation as it is run. A user with a token sends one transaction, which claims an
// address, a name and a retry key if none of them is taken. The client picks the address, so etcd searches for none.
import { randomUUID } from 'node:crypto'
import type { Work } from './closed-loop.js'
import { ETCD_VALUE, type EtcdCluster } from './etcd-cluster.js'
import { requestBytes } from './raw-client.js'

export type EtcdClaims = Pick<Work, 'urls' | 'requests' | 'expectedStatus' | 'expectedText'>

const USER = { name: 'ipam', password: 'a password for the benchmark' }
/** etcd takes 128 operations in a transaction, and an address has two. */
const FILL_ADDRESSES = 64

const base64 = (text: string): string => Buffer.from(text).toString('base64')
const addressKey = (n: number): string =>
  base64(`/ipam/addresses/10.${n >> 16}.${(n >> 8) & 255}.${n & 255}`)
const nameKey = (name: string): string => base64(`/ipam/names/${name}.corp.example`)
const put = (key: string, value: string) => ({ request_put: { key, value } })

export async function prepareEtcdClaims(etcd: EtcdCluster, heldCount: number): Promise<EtcdClaims> {
  const first = etcd.urls[0] as URL
  await fill(first, heldCount)
  const headers = { authorization: await requireToken(first) }
  let nextAddress = heldCount
  const requests = (base: URL) => {
    const url = new URL('/v3/kv/txn', base)
    return () => requestBytes('POST', url, claim(nextAddress++), headers)
  }
  return { urls: etcd.urls, requests, expectedStatus: 200, expectedText: '"succeeded":true' }
}

function claim(n: number): object {
  const retry = randomUUID()
  const address = addressKey(n)
  const name = nameKey(`host-${retry.slice(-12)}`)
  const retryKey = base64(`/ipam/retries/${retry}`)
  return {
    compare: [address, name, retryKey].map(key => ({ key, target: 'CREATE', create_revision: 0 })),
    success: [put(address, ETCD_VALUE), put(name, address), put(retryKey, address)],
    failure: [{ request_range: { key: retryKey } }],
  }
}

async function fill(url: URL, count: number): Promise<void> {
  for (let from = 0; from < count; from += FILL_ADDRESSES) {
    const length = Math.min(FILL_ADDRESSES, count - from)
    const success = Array.from({ length }, (_, at) => from + at).flatMap(n => [
      put(addressKey(n), ETCD_VALUE),
      put(nameKey(`held-${n}`), addressKey(n)),
    ])
    await post(url, 'kv/txn', { success })
  }
}

/** @returns the token of a user who may read and write under /ipam/ */
async function requireToken(url: URL): Promise<string> {
  for (const name of ['root', USER.name]) {
    await post(url, 'auth/user/add', { name, password: USER.password })
    await post(url, 'auth/role/add', { name })
    await post(url, 'auth/user/grant', { user: name, role: name })
  }
  const perm = { permType: 'READWRITE', key: base64('/ipam/'), range_end: base64('/ipam0') }
  await post(url, 'auth/role/grant', { name: USER.name, perm })
  await post(url, 'auth/enable', {})
  return ((await post(url, 'auth/authenticate', USER)) as { token: string }).token
}

async function post(url: URL, path: string, body: object): Promise<unknown> {
  const request = { method: 'POST', body: JSON.stringify(body) }
  const response = await fetch(new URL(`/v3/${path}`, url), request)
  if (!response.ok) throw new Error(`etcd's ${path}: ${response.status} ${await response.text()}`)
  return response.json()
}
