// Tests `npm run cluster`: the example workflow of /api/v1 runs on each of the three ports, and a write to one node is
// immediately visible on the others.
import type { Test } from 'tap'
import { t } from '../support/tap.js'
import { call, createNetwork } from './http.js'
import { isPortInUse, NpmProgram } from './npm-program.js'
import { until } from './until.js'
import { runWorkflow } from './workflow.js'
import { checkWorkflow } from './workflow-checks.js'

const STANDARD_PORT = 8081
const ROUNDS = 60

t.test('npm run cluster starts three nodes that form one cluster', async t => {
  const first = await findThreeFreePorts(STANDARD_PORT)
  const ports = [first, first + 1, first + 2]
  const urls = ports.map(port => `http://127.0.0.1:${port}`)
  const portArguments = first === STANDARD_PORT ? [] : ['--', '--port', String(first)]
  const program = new NpmProgram(t, ['run', 'cluster', ...portArguments])
  const [, leader] = await program.waitForOutput(/^node (\d) leads$/m)
  const pids = await Promise.all(
    ports.map(async (port, position) => {
      const line = new RegExp(
        `^node ${position + 1}: http://127\\.0\\.0\\.1:${port}, process (\\d+)$`,
        'm',
      )
      return Number((await program.waitForOutput(line))[1])
    }),
  )
  for (const url of urls)
    await until(`${url} is ready`, async () => (await call(url, '/readyz')).status === 200)

  for (const [position, port] of ports.entries()) {
    await t.test(`the example workflow on port ${port}`, async t => {
      const url = urls[position] as string
      // Each run creates one network and one allocation; `first` is the N in their ids, `net-N` and `alloc-N`.
      await checkWorkflow(t, await runWorkflow(port), { url, first: position + 1 })
    })
  }
  await t.test('a write to one node is immediately visible on the others', t =>
    checkReadAfterWrite(t, urls),
  )
  await t.test('a second cluster needs its own ports', t => checkSecondCluster(t, first))
  await t.test('the cluster survives a killed leader', async t => {
    process.kill(pids[Number(leader) - 1] as number, 'SIGKILL')
    await program.waitForOutput(
      new RegExp(`^node ${leader} ended \\(killed\\); the others go on$`, 'm'),
    )
    const [one, other] = urls.filter((_, position) => position !== Number(leader) - 1)
    const network = await createNetwork(one as string, '10.250.0.0/24')
    t.equal((await call(other as string, `/api/v1/networks/${network.id}`)).status, 200)
    await program.waitForOutput(new RegExp(`^node [^${leader}] leads$`, 'm'))
  })
  await program.interrupt()
  for (const port of ports) t.notOk(await isPortInUse(port), `${port} is free again`)
})

/** The first of three consecutive free ports, from `wanted` upwards. Another cluster may be running on this machine. */
async function findThreeFreePorts(wanted: number): Promise<number> {
  for (let first = wanted; ; first += 10) {
    const taken = await Promise.all([first, first + 1, first + 2].map(isPortInUse))
    if (!taken.includes(true)) return first
  }
}

/**
 * A second cluster on the same ports fails without reporting the first one's leader, and the suggested option works.
 */
async function checkSecondCluster(t: Test, takenPort: number): Promise<void> {
  const refused = new NpmProgram(t, ['run', 'cluster', '--', '--port', String(takenPort)])
  t.equal(await refused.waitForExit(), 1)
  t.match(refused.printed, `127.0.0.1:${takenPort} is taken`)
  t.match(refused.printed, /npm run cluster -- --listen 127\.0\.0\.1:\d+/)
  t.notMatch(refused.printed, /leads/)

  const first = await findThreeFreePorts(takenPort + 10)
  const second = new NpmProgram(t, ['run', 'cluster', '--', '--listen', `127.0.0.1:${first}`])
  await second.waitForOutput(/^node \d leads$/m)
  const idOf = async (port: number): Promise<unknown> => {
    const { body } = await call(`http://127.0.0.1:${port}`, '/api/v1/cluster/status')
    return (body as { cluster_id: number }).cluster_id
  }
  t.not(await idOf(first), await idOf(takenPort), 'it is a separate cluster')
  await second.interrupt()
}

/** Creates networks on one node and reads them on the other two: at the default read level, without retry or pause. */
async function checkReadAfterWrite(t: Test, urls: readonly string[]): Promise<void> {
  const stale: string[] = []
  for (let round = 0; round < ROUNDS; round++) {
    const [writer, ...others] = [0, 1, 2].map(step => urls[(round + step) % 3] as string)
    const { id } = await createNetwork(writer as string, `10.${round + 1}.0.0/24`)
    for (const url of others) {
      const { status, body } = await call(url, `/api/v1/networks/${id}`)
      if (status !== 200) stale.push(`${id} on ${url}: ${JSON.stringify(body)}`)
    }
    const listed = (await call(others[0] as string, '/api/v1/networks')).body as { id: string }[]
    if (!listed.some(network => network.id === id)) stale.push(`${id} not listed`)
  }
  t.same(stale, [], `${ROUNDS} networks, each read on both other nodes at once`)
}
