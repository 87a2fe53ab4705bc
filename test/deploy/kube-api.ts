// Starts a Kubernetes control plane without nodes: etcd, the API server and the StatefulSet controllers, on loopback.
import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process'
import { generateKeyPairSync } from 'node:crypto'
import { createWriteStream, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Test } from 'tap'
import { freePorts } from '../support/processes.js'
import { until } from '../system/until.js'

const PROGRAMS = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kubectl']

/** Runs kubectl. @returns its output @throws with its error message */
export type Kubectl = (...args: readonly string[]) => Promise<string>

/** A reason to skip the test, or false if all programs are installed. */
export function missingProgram(): string | false {
  const missing = PROGRAMS.find(name => spawnSync('sh', ['-c', `command -v ${name}`]).status !== 0)
  return missing === undefined ? false : `${missing} is not installed`
}

/** The processes are killed when the test ends. @param apiOptions further options of the API server */
export async function startKubernetes(
  t: Test,
  directory: string,
  apiOptions = {},
): Promise<Kubectl> {
  const ports = await freePorts(4)
  const [etcdPort, etcdPeerPort, apiPort, controllerPort] = ports as [
    number,
    number,
    number,
    number,
  ]
  const pathOf = (name: string) => join(directory, name)
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  writeFileSync(pathOf('accounts.key'), privateKey.export({ type: 'pkcs8', format: 'pem' }))
  writeFileSync(pathOf('tokens'), 'trial,admin,1,system:masters\n')
  const server = `https://127.0.0.1:${apiPort}`
  // Written as JSON, which is valid YAML.
  const kubeconfig = {
    ...{ apiVersion: 'v1', kind: 'Config', 'current-context': 'trial' },
    clusters: [{ name: 'trial', cluster: { server, 'insecure-skip-tls-verify': true } }],
    users: [{ name: 'trial', user: { token: 'trial' } }],
    contexts: [{ name: 'trial', context: { cluster: 'trial', user: 'trial' } }],
  }
  writeFileSync(pathOf('access'), JSON.stringify(kubeconfig))
  const kubectl: Kubectl = async (...args) => {
    const { stdout } = await promisify(execFile)('kubectl', [
      '--kubeconfig',
      pathOf('access'),
      ...args,
    ])
    return stdout
  }

  run(t, directory, 'etcd', {
    'data-dir': pathOf('etcd'),
    'listen-client-urls': `http://127.0.0.1:${etcdPort}`,
    'advertise-client-urls': `http://127.0.0.1:${etcdPort}`,
    'listen-peer-urls': `http://127.0.0.1:${etcdPeerPort}`,
    'initial-advertise-peer-urls': `http://127.0.0.1:${etcdPeerPort}`,
    'initial-cluster': `default=http://127.0.0.1:${etcdPeerPort}`,
  })
  run(t, directory, 'kube-apiserver', {
    'etcd-servers': `http://127.0.0.1:${etcdPort}`,
    'bind-address': '127.0.0.1',
    'advertise-address': '127.0.0.1',
    'secure-port': String(apiPort),
    'cert-dir': pathOf('certificates'),
    'service-account-key-file': pathOf('accounts.key'),
    'service-account-signing-key-file': pathOf('accounts.key'),
    'service-account-issuer': 'https://trial',
    'token-auth-file': pathOf('tokens'),
    'authorization-mode': 'AlwaysAllow',
    'service-cluster-ip-range': '10.0.0.0/24',
    'disable-admission-plugins': 'ServiceAccount',
    ...apiOptions,
  })
  await until(
    'Kubernetes is ready',
    async () => (await kubectl('get', '--raw', '/readyz')) === 'ok',
  )
  run(t, directory, 'kube-controller-manager', {
    kubeconfig: pathOf('access'),
    controllers: 'statefulset,disruption',
    'bind-address': '127.0.0.1',
    'secure-port': String(controllerPort),
    'cert-dir': pathOf('certificates'),
    'leader-elect': 'false',
  })
  return kubectl
}

function run(
  t: Test,
  directory: string,
  name: string,
  options: { readonly [name: string]: string },
): void {
  const args = Object.entries(options).map(([option, value]) => `--${option}=${value}`)
  const child: ChildProcess = spawn(name, args, { stdio: ['ignore', 'ignore', 'pipe'] })
  child.stderr?.pipe(createWriteStream(join(directory, `${name}.log`)))
  const ended = new Promise(resolve => child.once('close', resolve))
  t.teardown(() => {
    child.kill('SIGKILL')
    return ended
  })
}
