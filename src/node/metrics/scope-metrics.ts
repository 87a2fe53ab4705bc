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
} from '../../ledger/index.js'
import type { createRegistry } from '../../observe/index.js'
import { isScopeServed, NOBODY, type Service, visitInSlices } from '../../service/index.js'
import type { StoreView } from '../../store/index.js'

/** The gauges read only this node's state, so they never wait for the cluster. */
const TIMEOUT_MS = 0

export function addScopeGauges(
  registry: ReturnType<typeof createRegistry>,
  store: StoreView,
  service: Service,
): void {
  // The gauges of one scrape share the list of scopes.
  let found: { readonly index: number; readonly scopes: readonly Network[] } | null = null
  const scopes = (): readonly Network[] => {
    const index = store.appliedIndex()
    if (found?.index !== index) found = { index, scopes: store.reads.plan.scopes() }
    return found.scopes
  }
  /** @param read returns null if the scope has no series */
  const add = (
    name: string,
    help: string,
    read: (network: Network) => number | boolean | null,
  ): void => {
    registry.slicedGauges.push({
      name,
      help,
      label: 'network',
      collect: emit =>
        visitInSlices(service.as(NOBODY, TIMEOUT_MS), scopes(), listed => {
          // The scope may have been changed or deleted since the last slice.
          const network = store.reads.network(listed.id)
          const value = network?.dhcp === undefined ? null : read(network)
          if (value !== null) emit(formatCidr(listed), Number(value))
        }),
    })
  }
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
  // Unlike the others, this gauge depends on which nodes this one reaches, so the nodes may disagree.
  add(
    'ipam_dhcp_scope_served',
    '1 while a client of the scope could get an answer, as this node sees it',
    one => (isDhcpOn(one) ? isScopeServed(service, one) : null),
  )
}
