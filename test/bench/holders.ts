// npm run bench -- holders [--holders 1500] [--requests 100000] [--seconds 1]: holders on three nodes. What a repeated
// request costs, in turns of `seconds`; then the two trials of holder-trials.ts.
import { mkdtempSync, rmSync } from 'node:fs'
import { loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { makeCluster } from '../support/processes.js'
import { allocate, createNetwork } from '../system/http.js'
import { type Figures, measure } from './closed-loop.js'
import { churn, rush } from './holder-trials.js'
import { requestBytes } from './raw-client.js'
import { median, milliseconds, print } from './statistics.js'

const TURNS = 5
const CLIENTS = [1, 64]

const { values } = parseArgs({
  options: {
    holders: { type: 'string', default: '1500' },
    requests: { type: 'string', default: '100000' },
    seconds: { type: 'string', default: '1' },
  },
})

const directory = mkdtempSync(join(tmpdir(), 'ipam-holders-'))
const daemons = await makeCluster({ directory, nodes: 3 })
const urls = daemons.map(({ url }) => url)
try {
  for (const daemon of daemons) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))
  print(`three nodes; load of the machine ${loadavg()[0]?.toFixed(1)}`)
  await compareRepeats()
  const seconds = await rush(daemons, Number(values.holders))
  print(
    `${values.holders} holders at once, the leader killed, every answer lost once: each has one address after ${seconds.toFixed(1)} s`,
  )
  const started = performance.now()
  const { requests, cut, cleanUps, cleaned } = await churn(urls, Number(values.requests))
  print(
    `${requests} takes and releases, ${cut} of them cut; ${cleanUps} clean-ups let go of ${cleaned}: none is left after ${((performance.now() - started) / 1000).toFixed(1)} s`,
  )
} finally {
  await Promise.all(daemons.map(daemon => daemon.end('SIGKILL')))
  rmSync(directory, { recursive: true, force: true })
}

/** The two kinds of request take turns, so that a busy machine slows both alike. */
async function compareRepeats(): Promise<void> {
  const [url = ''] = urls
  const { id } = await createNetwork(url, '172.16.0.0/12')
  const repeat = (client: number) => ({ network_id: id, holder: `repeat/${client}` })
  for (let client = 0; client < Math.max(...CLIENTS); client++) await allocate(url, repeat(client))
  for (const clients of CLIENTS) {
    const turn = (expectedStatus: number, bodyOf: (client: number) => object) =>
      measure({
        urls: urls.map(text => new URL('/api/v1/allocations', text)),
        clients,
        seconds: Number(values.seconds),
        requests: (target, client) => [requestBytes('POST', target, bodyOf(client))],
        expectedStatus,
      })
    const [plain, repeated]: [Figures[], Figures[]] = [[], []]
    for (let n = 0; n < TURNS; n++) {
      plain.push(await turn(201, () => ({ network_id: id })))
      repeated.push(await turn(200, repeat))
    }
    const ratio = (rateOf(plain) / rateOf(repeated)).toFixed(2)
    print(
      `${clients} at a time: an allocation ${textOf(plain)}; a repeat ${textOf(repeated)}, ${ratio} times the cost`,
    )
  }
}

function rateOf(turns: readonly Figures[]): number {
  return median(turns.map(({ perSecond }) => perSecond))
}

function textOf(turns: readonly Figures[]): string {
  return `${Math.round(rateOf(turns))}/s (${milliseconds(median(turns.map(({ p50Ms }) => p50Ms)))})`
}
