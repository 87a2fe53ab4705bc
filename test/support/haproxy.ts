// Runs Debian's HAProxy as a child process, with the configuration shipped in deploy/.
import { spawn, spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { get } from 'node:https'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { freePorts, projectRoot } from './processes.js'

const POLL_MS = 25
const START_MS_MAX = 120_000

export type Haproxy = {
  readonly url: string
  stop(): Promise<void>
}

/** Files: the balancer's certificate with its key, and the CAs of that and of the nodes. */
export type HaproxyTls = { readonly cert: string; readonly ca: string }

export function hasHaproxy(): boolean {
  return spawnSync('haproxy', ['-v']).status === 0
}

/**
 * Resolves once HAProxy forwards requests, and throws if that takes too long.
 * @param urls the three to five nodes behind it
 */
export async function startHaproxy(urls: readonly string[], tls?: HaproxyTls): Promise<Haproxy> {
  const [port] = await freePorts(1)
  const nodes = urls.map((url, n) => [`IPAM_NODE_${n + 1}`, new URL(url).host])
  const child = spawn('haproxy', ['-db', '-f', join(projectRoot(), 'deploy', 'haproxy.cfg')], {
    stdio: 'ignore',
    env: {
      ...process.env,
      IPAM_FRONT: `127.0.0.1:${port}`,
      ...Object.fromEntries(nodes),
      ...(tls && { IPAM_CERT: tls.cert, IPAM_NODE_CA: tls.ca }),
    },
  })
  const ended = new Promise<void>(resolve => child.once('exit', () => resolve()))
  const stop = (): Promise<void> => {
    child.kill('SIGKILL')
    return ended
  }
  const url = `${tls ? 'https' : 'http'}://127.0.0.1:${port}`
  const deadline = Date.now() + START_MS_MAX
  while (!(await (tls ? isReadyWithTls(url, tls) : isReady(url)))) {
    if (Date.now() < deadline) await sleep(POLL_MS)
    else {
      await stop()
      throw new Error('no request got through HAProxy')
    }
  }
  return { url, stop }
}

async function isReady(url: string): Promise<boolean> {
  return fetch(`${url}/readyz`).then(
    response => response.ok,
    () => false,
  )
}

function isReadyWithTls(url: string, { ca }: HaproxyTls): Promise<boolean> {
  return new Promise(resolve => {
    get(`${url}/readyz`, { ca: readFileSync(ca), agent: false }, response =>
      resolve(response.resume().statusCode === 200),
    ).on('error', () => resolve(false))
  })
}
