// The gauges of DHCP scopes. They come from the ledger, so every node has them, whether or not it serves DHCP.
import {
  doAllAnswer,
  fillOfScope,
  formatCidr,
  isDhcpOn,
  type Network,
  tightestUse,
  unsureUntilMs,
  useOfScope,
} from '../ledger/index.js'
import { addLabelledGauge, type createRegistry } from '../observe/index.js'
import { isScopeServed, type Service } from '../service/index.js'
import type { StoreView } from '../store/index.js'

export function addScopeGauges(
  registry: ReturnType<typeof createRegistry>,
  store: StoreView,
): void {
  // Finding the scopes takes a walk through all networks, which the gauges of one scrape share.
  let found: { readonly index: number; readonly scopes: readonly Network[] } | null = null
  const scopes = (): readonly Network[] => {
    const index = store.appliedIndex()
    if (found?.index !== index) found = { index, scopes: store.reads.plan.scopes() }
    return found.scopes
  }
  const add = (name: string, help: string, read: (network: Network) => number | boolean): void =>
    addLabelledGauge(registry, { name, help, labels: ['network'] }, () =>
      scopes().map(one => ({ labels: { network: formatCidr(one) }, value: Number(read(one)) })),
    )
  const use = (network: Network) => useOfScope(store.reads.plan, network, store.reads.cluster())
  add('ipam_dhcp_scope_size', "The addresses of the scope's ranges", one => use(one).size)
  add('ipam_dhcp_scope_free', 'The addresses that the scope can lease', one => use(one).free)
  add(
    'ipam_dhcp_scope_nearly_full',
    '1 while the scope is nearly full or full',
    one =>
      isDhcpOn(one) &&
      fillOfScope(tightestUse(store.reads.plan, one, store.reads.cluster())) !== 'ok',
  )
  add(
    'ipam_dhcp_scope_unsure',
    '1 while new clients get only probed addresses, after a restore or a recovery',
    one =>
      unsureUntilMs(one, { cluster: store.reads.cluster(), nowMs: store.appliedTimeMs() }) !== null,
  )
  add(
    'ipam_dhcp_scope_all_answer',
    '1 while every address that a node probes answers',
    one => isDhcpOn(one) && doAllAnswer(one, store.reads.cluster()),
  )
}

/** Unlike the others it depends on whom this node reaches, so the nodes may disagree. */
export function addServedGauge(
  registry: ReturnType<typeof createRegistry>,
  service: Service,
): void {
  const help = '1 while a client of the scope could get an answer, as this node sees it'
  addLabelledGauge(registry, { name: 'ipam_dhcp_scope_served', help, labels: ['network'] }, () =>
    service.nodeView.reads.plan
      .scopes()
      .filter(isDhcpOn)
      .map(one => ({
        labels: { network: formatCidr(one) },
        value: Number(isScopeServed(service, one)),
      })),
  )
}
