// Follows docs/operate/workloads.md with the tokens of a real Kubernetes API server.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Client } from '../../src/client/index.js'
import { ipam } from '../support/command-line.js'
import { Daemon, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { until } from '../system/until.js'
import { missingProgram, startKubernetes } from './kube-api.js'

const PASSWORD = 'correct horse battery staple'

t.test('a pod allocates with its own token', { skip: missingProgram() }, async t => {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-workloads-'))
  t.teardown(() => rmSync(directory, { recursive: true, force: true }))
  const kubectl = await startKubernetes(t, directory, { 'authorization-mode': 'RBAC' })
  await kubectl(
    ...['create', 'clusterrolebinding', 'public-keys', '--group=system:unauthenticated'],
    '--clusterrole=system:service-account-issuer-discovery',
  )
  await kubectl('create', 'namespace', 'lab')
  for (const name of ['cni', 'person', 'other'])
    await kubectl('create', 'serviceaccount', name, '-n', 'lab')
  const apiServer = await kubectl('config', 'view', '-o', 'jsonpath={.clusters[0].cluster.server}')
  const entry = (name: string, account: string) => ({
    issuer: 'https://trial',
    keys_url: `${apiServer}/openid/v1/jwks`,
    ca_file: join(directory, 'certificates', 'apiserver.crt'),
    audience: 'ipam',
    claims: { 'kubernetes.io': { namespace: 'lab', serviceaccount: { name } } },
    service_account: account,
  })
  const [port] = await freePorts(1)
  const url = `http://127.0.0.1:${port}`
  const logFile = join(directory, 'ipam.log')
  const daemon = new Daemon({
    url,
    logFile,
    args: ['--listen', `127.0.0.1:${port}`, '--data-dir', join(directory, 'data')],
    environment: {
      IPAM_ADMIN_PASSWORD: PASSWORD,
      IPAM_AUTH_CORE: 'required',
      IPAM_AUTH_WORKLOADS: JSON.stringify([entry('cni', 'lab-cni'), entry('person', 'admin')]),
    },
  })
  t.teardown(() => daemon.end('SIGKILL'))
  daemon.start()
  await daemon.ready()
  const admin = (line: string) =>
    ipam(line.split(' '), { HOME: directory, IPAM_SERVER: url, IPAM_PASSWORD: PASSWORD })
  const tokenFile = join(directory, 'token')
  const pod = (line: string) =>
    ipam(line.split(' '), { IPAM_SERVER: url, IPAM_API_TOKEN_FILE: tokenFile })
  const mount = async (name: string, audience: string) =>
    writeFileSync(
      tokenFile,
      await kubectl('create', 'token', name, '-n', 'lab', '--audience', audience),
    )

  await admin('login -u admin')
  await mount('cni', 'ipam')
  t.match(await pod('list'), { code: 1, err: /lab-cni, but there is no such service account/ })
  for (const line of [
    'network add 10.1.0.0/24',
    'network add 10.2.0.0/24',
    'user add lab-cni --service',
    'grant add 10.1.0.0/16 --user lab-cni --level allocate --own-only',
  ])
    t.match(await admin(line), { code: 0 }, line)
  t.match(await pod('allocate --network 10.1.0.0/24'), { code: 0, out: /10\.1\.0\.1\b/ })
  t.match(await pod('allocate --network 10.2.0.0/24'), { code: 1 })
  t.match(await pod('token create'), { code: 1, err: /\(403\)/ }, 'it makes no tokens')

  const client = new Client({ servers: [url], tokenFile })
  const list = () => client.call({ method: 'GET', path: '/api/v1/networks' })
  t.equal((await list()).length, 1)
  await mount('cni', 'vault')
  await t.rejects(list(), { status: 401, message: /another audience/ }, 'the file is read again')
  t.match(await pod('allocate --network 10.1.0.0/24'), { code: 1, err: /another audience/ })
  await mount('other', 'ipam')
  await t.rejects(list(), { status: 401, message: /fit no entry/ })
  await until('the log names the workload', async () =>
    readFileSync(logFile, 'utf8').includes('system:serviceaccount:lab:other'),
  )
  await mount('person', 'ipam')
  await t.rejects(list(), { status: 401, message: /no such service account/ }, 'never a person')
  await mount('cni', 'ipam')
  await admin('user deactivate lab-cni')
  await t.rejects(list(), { status: 401, message: /deactivated/ })
})
