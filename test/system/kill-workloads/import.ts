// Tests an import into three nodes while the leader is killed: every row is imported exactly once, and an undo removes
// it again. IPAM_IMPORT_ROWS and IPAM_IMPORT_KILLS scale the test up.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { isDeep } from '../../support/depth.js'
import { type ClusterOfThree, leaderAmong } from '../cluster-of-three.js'
import { listAllocations } from '../cluster-queries.js'
import { call } from '../http.js'
import { until } from '../until.js'

const ROWS = Number(process.env.IPAM_IMPORT_ROWS ?? (isDeep ? 5_000 : 2_000))
const KILLS = Number(process.env.IPAM_IMPORT_KILLS ?? (isDeep ? 2 : 1))
const HOSTS_PER_NETWORK = 250
const RETRY_MS = 20

/** `done` counts the steps applied so far: one for each row, and one for each network that the import creates. */
type Import = { readonly id: string; readonly state: string; readonly done: number }

export async function importUnderKills(t: Test, cluster: ClusterOfThree): Promise<void> {
  const [url = ''] = cluster.urls
  const file = ['IP,Hostname', ...Array.from({ length: ROWS }, (_, n) => `${ipOf(n)},h-${n}`)]
  const upload = await fetch(`${url}/api/v1/imports`, { method: 'POST', body: file.join('\n') })
  const { id } = (await upload.json()) as Import
  const networks = Math.ceil(ROWS / HOSTS_PER_NETWORK)
  t.equal(upload.status, 201)
  t.equal((await call(url, `/api/v1/imports/${id}/apply`, { method: 'POST' })).status, 202)

  let kills = 0
  for (; kills < KILLS; kills++) {
    const rowsBeforeKill = ((kills + 1) / (KILLS + 2)) * ROWS
    const importState = await until('the import has progressed', async () => {
      const { state, done } = await fetchImport(cluster, id)
      return done > rowsBeforeKill || state !== 'applying' ? state : null
    })
    if (importState !== 'applying') break
    const leader = await leaderAmong(cluster.daemons)
    await leader.end('SIGKILL')
    leader.start()
    await Promise.all(cluster.daemons.map(daemon => daemon.ready()))
  }
  t.comment(`${kills} kills while it was under way`)
  const applied = await finished(cluster, id)
  t.match(applied, { state: 'applied', done: ROWS + networks, summary: { refused: 0 } })
  const hostnamesByNode = await Promise.all(cluster.urls.map(hostnamesAt))
  for (const hostnames of hostnamesByNode) {
    t.equal(hostnames.length, ROWS, 'no row is lost or duplicated')
    t.equal(new Set(hostnames).size, ROWS)
  }

  await call(url, `/api/v1/imports/${id}/undo`, { method: 'POST' })
  // `kept` counts the objects that the undo left in place.
  t.match(await finished(cluster, id), { state: 'undone', kept: 0 })
  t.same(await hostnamesAt(url), [])
  t.same((await call(url, '/api/v1/networks')).body, [])
}

const ipOf = (n: number): string =>
  `10.${Math.floor(n / HOSTS_PER_NETWORK / 256)}.${Math.floor(n / HOSTS_PER_NETWORK) % 256}.${(n % HOSTS_PER_NETWORK) + 1}`

/** Fetches the import from any node that responds. */
async function fetchImport({ urls }: ClusterOfThree, id: string): Promise<Import> {
  for (;;) {
    for (const url of urls) {
      const answer = await call(url, `/api/v1/imports/${id}`).catch(() => null)
      if (answer?.status === 200) return answer.body as Import
    }
    await sleep(RETRY_MS)
  }
}

const finished = (cluster: ClusterOfThree, id: string): Promise<Import> =>
  until('the import is over', async () => {
    const current = await fetchImport(cluster, id)
    return current.state === 'applying' || current.state === 'undoing' ? null : current
  })

async function hostnamesAt(url: string): Promise<(string | null)[]> {
  return (await listAllocations(url)).map(({ hostname }) => hostname)
}
