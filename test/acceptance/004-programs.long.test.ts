// Runs the two example clients of /api (test/fixtures/document-004-clients.md) with the real axios and requests
// libraries, against each of three nodes and against HAProxy in front of them. Only base URL and password are replaced.
import { execFile, spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { hasHaproxy } from '../support/haproxy.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { haproxyFor } from '../system/haproxy.js'
import { ADMIN_PASSWORD, sendRequest, startSignedInCluster } from './signed-in-cluster.js'

const run = promisify(execFile)
const programs = readFileSync(join(projectRoot(), 'test/fixtures/document-004-clients.md'), 'utf8')

function program(language: string, url: string): string {
  const [, code] = new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\`$`, 'ms').exec(programs) ?? []
  if (code === undefined) throw new Error(`the document has no program in ${language}`)
  return code
    .replaceAll('https://your-domain.com', url)
    .replace('"password")', `"${ADMIN_PASSWORD}")`)
}

/** The JavaScript example only defines functions; this calls them. */
const javaScriptExercise = `
await login('admin', ${JSON.stringify(ADMIN_PASSWORD)})
const free = await getIPAddresses({ subnet_id: 1, status: 'available', size: 2 })
const made = await allocateIP({ subnet_id: 1, hostname: 'server02', device_type: 'server' })
const page = await getIPAddresses({ search: 'server02' })
const refused = await allocateIP({ subnet_id: 1, ip_address: made.ip_address }).catch(error => error.response)
console.log(JSON.stringify({ free: free.data.length, made: made.ip_address, found: page.data.some(({ ip_address }) => ip_address === made.ip_address),
  refused: [refused.status, refused.data.error.code] }))
`
const javaScriptPrelude = `
import axios from 'axios'
const items = new Map()
const localStorage = { getItem: name => items.get(name) ?? null, setItem: (name, value) => items.set(name, value) }
`

/** The Python example already calls its functions; this prints the results. */
const pythonReport = `
print(json.dumps({"free": len(ips["data"]) > 0, "made": result["ip_address"], "status": result["status"],
  "subnets": [subnet["network"] for subnet in client.get_subnets()["data"]]}, ensure_ascii=False))
`

const hasRequests = spawnSync('python3', ['-c', 'import requests']).status === 0

t.test('the example clients work on every node', async t => {
  const { urls, adminToken } = await startSignedInCluster(t, 3)
  const made = await sendRequest(urls[0] ?? '', adminToken, 'POST', '/api/subnets', {
    network: '192.168.1.0/24',
    gateway: '192.168.1.1',
  })
  t.equal(made.status, 201)
  const proxyUrls = hasHaproxy() ? [await haproxyFor(t, urls)] : []
  const allocatedIps = new Set<string>()
  for (const url of [...proxyUrls, ...urls]) {
    await t.test(`JavaScript with axios on ${url}`, async t => {
      const code = javaScriptPrelude + program('javascript', url) + javaScriptExercise
      const { stdout } = await run(process.execPath, ['--input-type=module', '-e', code], {
        cwd: projectRoot(),
        env: { ...process.env, NODE_OPTIONS: '' },
      })
      const [last = ''] = stdout.trim().split('\n').slice(-1)
      const result = JSON.parse(last)
      t.match(result, { free: 2, found: true, refused: [422, 'IP_ALREADY_ALLOCATED'] })
      t.notOk(allocatedIps.has(result.made), `${result.made} was not allocated before`)
      allocatedIps.add(result.made)
    })
    await t.test(
      `Python with requests on ${url}`,
      { skip: hasRequests ? false : 'there is no Python with requests' },
      async t => {
        const { stdout } = await run('python3', ['-c', program('python', url) + pythonReport])
        const result = JSON.parse(stdout)
        t.match(result, { free: true, status: 'allocated', subnets: ['192.168.1.0/24'] })
        t.notOk(allocatedIps.has(result.made), `${result.made} was not allocated before`)
        allocatedIps.add(result.made)
      },
    )
  }
  t.notOk(allocatedIps.has('192.168.1.1'), 'the gateway is never allocated')
})
