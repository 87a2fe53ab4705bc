// Creates the live plan that both histories share, on a node whose clock is set back to the start of the history.
import { COMPANY_PASSWORD, generateCompany } from '../../support/company.js'
import type { Build } from '../builds.js'
import { AgedNode } from './aged-node.js'

export const DAY_MS = 86_400_000
export const HISTORY_DAYS = 1000

export async function generatePlan(data: string, sites: number, build: Build): Promise<void> {
  const setBack = `const { now } = Date; Date.now = () => now() - ${HISTORY_DAYS * DAY_MS}`
  const node = await AgedNode.start(data, build, {
    nodeArgs: ['--import', `data:text/javascript,${setBack}`],
    environment: { IPAM_ADMIN_PASSWORD: COMPANY_PASSWORD },
  })
  await generateCompany(node.api, { sites, churn: 0 })
  await node.stop()
}
