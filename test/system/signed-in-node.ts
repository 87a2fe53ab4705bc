// One real node that requires sign-in, and its admin's command line.
import type { Test } from 'tap'
import { startDnsNodes } from '../dns/nodes.js'
import { ipam } from '../support/command-line.js'
import { temporaryDirectory } from './cluster-of-three.js'

const PASSWORD = 'correct horse battery'

export async function startSignedInNode(t: Test) {
  const variables = { IPAM_ADMIN_PASSWORD: PASSWORD, IPAM_AUTH_CORE: 'required' }
  const [{ url }] = await startDnsNodes(t, 1, variables)
  const environment = { IPAM_SERVER: url, IPAM_PASSWORD: PASSWORD, HOME: temporaryDirectory(t) }
  /** @throws unless the command succeeds */
  const run = async (line: string): Promise<string> => {
    const { code, out, err } = await ipam(line.split(' '), environment)
    if (code !== 0) throw new Error(`ipam ${line}: ${err}`)
    return out
  }
  /** @param line what follows `ipam token create` */
  const token = async (line: string): Promise<string> =>
    /ipam_\w{30,}/.exec(await run(`token create --user admin ${line}`))?.[0] ?? ''
  await run(`login --server ${url} --user admin`)
  return { url, run, token }
}
