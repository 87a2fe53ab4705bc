// Three nodes with only the cluster's CA: off for two years, judged by real clients, then given a new CA and secret.
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { copyFileSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { chromium } from 'playwright-core'
import { makeAuthority } from '../../src/lib/index.js'
import { writeAuthority } from '../support/own-authority.js'
import { Daemon, freePorts, makeCluster, projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { chromiumOptions, noBrowser } from '../web/browser.js'
import { killOnTeardown, logOf, temporaryDirectory } from './cluster-of-three.js'
import { bashBlocks } from './doc-code-blocks.js'
import { fakeTimeEnvironment } from './shifted-clock.js'
import { until } from './until.js'
import { runBash } from './workflow.js'

const without = (program: string) =>
  spawnSync('sh', ['-c', `command -v ${program}`]).status !== 0 && `${program} is not installed`

const skip = without('faketime') || without('curl')

t.test("a cluster that has only its CA's files", { skip }, async t => {
  const directory = temporaryDirectory(t)
  const ca = writeAuthority(directory, await makeAuthority())
  const environment = { IPAM_TLS_CA_CERT: ca.cert, IPAM_TLS_CA_KEY: ca.key }
  const planned = await makeCluster({ directory, nodes: 3 })
  const urls = planned.map(({ url }) => url.replace('http:', 'https:'))
  const [url] = urls as [string]
  const curl = (line: string, prefix = '') =>
    runBash(`${prefix} curl -sS --fail-with-body --noproxy '*' --cacert ${ca.cert} ${line}`)
  const post = (path: string, body: object, prefix = '') =>
    curl(`-H content-type:application/json -d '${JSON.stringify(body)}' ${url}${path}`, prefix)
  let daemons: Daemon[] = []
  const stop = () => Promise.all(daemons.map(daemon => daemon.end('SIGTERM')))
  const start = async (clock: object = {}, prefix = '') => {
    daemons = planned.map(
      ({ options }) => new Daemon({ ...options, environment: { ...environment, ...clock } }),
    )
    killOnTeardown(t, daemons)
    for (const daemon of daemons) daemon.start()
    for (const each of urls)
      await until(`${each} is ready`, async () => !(await curl(`${each}/readyz`, prefix)).exitCode)
  }

  await t.test('forms again after two years', async t => {
    const past = 'faketime -f -2y'
    await start(fakeTimeEnvironment('-2y'), past)
    t.match(await post('/api/v1/networks', { cidr: '10.0.0.0/24' }, past), { exitCode: 0 })
    t.match(await curl(`${url}/readyz`), { errors: /expired/ }, 'those certificates are over')
    await stop()
    await start()
    t.match(await post('/api/v1/allocations', { network_id: 'net-1' }), { printed: /"10\.0\.0\./ })
  })

  await t.test(
    'Python accepts it, with the checks of 3.13',
    { skip: without('python3') },
    async t => {
      const script = [
        'import http.client, ssl',
        `context = ssl.create_default_context(cafile="${ca.cert}")`,
        'context.verify_flags |= ssl.VERIFY_X509_STRICT',
        `node = http.client.HTTPSConnection("${new URL(url).host}", context=context)`,
        'node.request("GET", "/readyz")',
        'print(node.getresponse().status)',
      ].join('\n')
      t.match(await runBash(`python3 -c '${script}'`), { printed: /^200$/m })
    },
  )

  await t.test('HAProxy accepts it', { skip: without('haproxy') }, async t => {
    const front = `127.0.0.1:${(await freePorts(1))[0]}`
    const nodes = urls.map((each, at) => [`IPAM_NODE_${at + 1}`, new URL(each).host])
    const haproxy = spawn('haproxy', ['-db', '-f', join(projectRoot(), 'deploy', 'haproxy.cfg')], {
      env: {
        ...process.env,
        ...Object.fromEntries(nodes),
        IPAM_FRONT: front,
        IPAM_NODE_CA: ca.cert,
      },
      stdio: 'ignore',
    })
    t.teardown(() => haproxy.kill('SIGKILL'))
    const isServed = async () => (await curl(`http://${front}/readyz`)).printed.includes('ready')
    t.ok(await until('a request gets through', isServed))
  })

  await t.test('Chromium accepts it', { skip: noBrowser || without('certutil') }, async t => {
    const HOME = join(directory, 'home')
    const store = join(HOME, '.pki', 'nssdb')
    mkdirSync(store, { recursive: true })
    execFileSync('certutil', ['-d', `sql:${store}`, '-N', '--empty-password'])
    execFileSync('certutil', ['-d', `sql:${store}`, '-A', '-t', 'C,,', '-n', 'ipam', '-i', ca.cert])
    const browser = await chromium.launch({ ...chromiumOptions(), env: { ...process.env, HOME } })
    t.teardown(() => browser.close())
    const page = await browser.newPage()
    t.equal((await page.goto(`${url}/readyz`))?.status(), 200)
  })

  await t.test('takes a new secret and CA after a stop', { skip: without('openssl') }, async t => {
    const fresh = join(directory, 'fresh')
    mkdirSync(fresh)
    const making = bashBlocks('docs/operate/change-secrets.md').filter(text =>
      text.includes('umask'),
    )
    t.match(await runBash(`set -e\n${making.join('')}`, { directory: fresh }), { exitCode: 0 })
    await stop()
    copyFileSync(ca.cert, join(fresh, 'old.pem'))
    const copy = 'cp new-ca.key ../ca.key && cp new-ca.pem ../ca.pem && cp new.secret ../secret'
    t.match(await runBash(copy, { directory: fresh }), { exitCode: 0 })
    await start()
    t.match(await post('/api/v1/allocations', { network_id: 'net-1' }), { printed: /"10\.0\.0\./ })
    t.match(await curl(`--cacert ${fresh}/old.pem ${url}/readyz`), { errors: /certificate/ })
  })

  for (const daemon of daemons) t.notMatch(logOf(daemon), /PRIVATE KEY|unencrypted/)
})
