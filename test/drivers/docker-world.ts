// Real nodes that ask for tokens, a dual-stack plan, and a token that may only allocate in it.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Client } from '../../src/client/index.js'
import { makeCluster } from '../support/processes.js'

const PASSWORD = 'a password for Docker 1!'

export async function startWorld(nodeCount: number) {
  // Not the test's folder, as the path of a socket has at most 107 bytes.
  const directory = mkdtempSync(join(tmpdir(), 'ipam-docker-'))
  const environment = { IPAM_ADMIN_PASSWORD: PASSWORD, IPAM_AUTH_CORE: 'required' }
  const nodes = await makeCluster({ directory, nodes: nodeCount, environment })
  for (const node of nodes) node.start()
  await Promise.all(nodes.map(node => node.ready()))
  const servers = nodes.map(({ url }) => url)
  const anybody = new Client({ servers })
  const { answer: session } = await anybody.callWithHeaders<{ access_token: string }>({
    method: 'POST',
    path: '/api/auth/login',
    body: { username: 'admin', password: PASSWORD },
  })
  const admin = anybody.withToken(session.access_token)
  const make = async (path: string, body: object) => {
    const request = { method: 'POST', path: `/api/v1/${path}`, body } as const
    return (await admin.callWithHeaders<{ id: string; token: string }>(request)).answer
  }
  const lan = await make('networks', { cidr: '10.66.0.0/24', gateway: '10.66.0.1' })
  await make('networks', { cidr: 'fd66::/64', gateway: 'fd66::1' })
  await make('allocations', { network_id: lan.id, ip: '10.66.0.50', hostname: 'db-1' })
  const tokenFile = join(directory, 'token')
  const useToken = async (level: string, cidrs: readonly string[]) => {
    const { id, token } = await make('tokens', { level, scopes: cidrs.map(cidr => ({ cidr })) })
    writeFileSync(tokenFile, token)
    return id
  }
  const tokenId = await useToken('allocate', ['10.66.0.0/24', 'fd66::/64'])
  const holders = async (prefix: string) =>
    (await admin.call({ method: 'GET', path: '/api/v1/holders', query: { prefix } })).holders
  const close = async () => {
    await Promise.all(nodes.map(node => node.end('SIGKILL')))
    rmSync(directory, { recursive: true, force: true })
  }
  return {
    directory,
    nodes,
    servers,
    admin,
    make,
    lan,
    tokenFile,
    tokenId,
    useToken,
    holders,
    close,
  }
}
