// The CPU time that a node takes for the newest page of actions, before and after a large import.
import { formatIpv4 } from '../../../src/ledger/index.js'
import { COMPANY_PASSWORD } from '../../support/company.js'
import { call } from '../../system/http.js'
import { until } from '../../system/until.js'
import { processorSecondsOf } from '../processor-time.js'
import { AgedNode } from './aged-node.js'
import { printResult, type Run } from './costs.js'
import type { Histories } from './histories.js'

/** `local` manages one site, and `regional` every fifth. Neither may see the import. */
const USERS = ['admin', 'local', 'regional']
const IMPORT_ROWS = 50_000
const IMPORT_FIRST_ADDRESS = 0xc612_0001
const REPEATS = 30

type Headers = Record<string, string>

/** @returns the CPU milliseconds of a page, for each case */
export async function measurePages(histories: Histories, run: Run): Promise<Map<string, number>> {
  return histories.withCopy(await histories.indexedDirectory(run.changes), async data => {
    const node = await AgedNode.start(data, run.build)
    const times = new Map<string, number>()
    const measureUsers = async (when: string): Promise<void> => {
      await node.indexed()
      for (const user of USERS) {
        const ms = await timePage(node, await signIn(node, user))
        times.set(`${user}${when}`, ms)
        printResult(run, `${ms.toFixed(1)} ms for ${user}${when}`)
      }
    }
    await measureUsers('')
    await importAddresses(node)
    await measureUsers(` after an import of ${IMPORT_ROWS} rows`)
    await node.stop()
    return times
  })
}

async function signIn({ daemon }: AgedNode, username: string): Promise<Headers> {
  const body = { username, password: COMPANY_PASSWORD }
  const login = await call(daemon.url, '/api/auth/login', { method: 'POST', body })
  return { authorization: `Bearer ${(login.body as { access_token: string }).access_token}` }
}

async function timePage({ daemon }: AgedNode, headers: Headers): Promise<number> {
  const readPages = async (count: number): Promise<number> => {
    for (let n = 0; n < count; n++) {
      const { status } = await call(daemon.url, '/api/v1/actions', { headers })
      if (status !== 200) throw new Error(`A page of actions gave ${status}`)
    }
    return processorSecondsOf(daemon.pid)
  }
  const warmSeconds = await readPages(REPEATS)
  return (((await readPages(REPEATS)) - warmSeconds) * 1000) / REPEATS
}

async function importAddresses(node: AgedNode): Promise<void> {
  await node.api('POST', '/api/v1/networks', { cidr: `${formatIpv4(IMPORT_FIRST_ADDRESS - 1)}/16` })
  const rows = Array.from({ length: IMPORT_ROWS }, (_, n) => formatIpv4(IMPORT_FIRST_ADDRESS + n))
  const response = await fetch(`${node.daemon.url}/api/v1/imports`, {
    method: 'POST',
    headers: await signIn(node, 'admin'),
    body: ['IP address', ...rows].join('\n'),
  })
  const path = `/api/v1/imports/${((await response.json()) as { id: string }).id}`
  await node.api('POST', `${path}/apply`, {})
  await until('the import is applied', async () => {
    const { state } = (await node.api('GET', path)) as { state: string }
    return state === 'applied'
  })
}
