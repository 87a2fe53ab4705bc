// Ansible's inventory options `dns_name`, `ansible_host_dns_name` and `interfaces` need each host's addresses to be
// assigned to an interface. Interfaces are not stored, so the plugin is shown one per host, with the host's id.
// Other clients must keep seeing the stored assignments, because they may edit or delete what such a list contains.
import { asNamesake } from '../../../../ledger/index.js'
import { hostNameRuleOf } from '../../../access/host-name-rule.js'
import type { Route } from '../../../route.js'
import { addressKind } from '../addresses/ip-addresses.js'
import { presentFullObject, type ResponseObject } from '../common-fields.js'
import { type Context, contextOf, urlOf } from '../context.js'
import { readListQuery, searchParamsOf } from '../lists/query.js'
import { answerHostPage } from './host-list.js'
import { type Host, hostKind } from './hosts.js'
import { isInventoryPlugin } from './inventory-plugin.js'

const INTERFACE_NAME = 'primary'

type PluginList = {
  /** The filters that the plugin always sends, as a query string. */
  readonly filters: string
  readonly presenter: (context: Context) => (host: Host) => readonly ResponseObject[]
}

const listsByRouteId: { readonly [id: string]: PluginList } = {
  virtualization_interfaces_list: { filters: '', presenter: interfacePresenter },
  ipam_ip_addresses_list: { filters: 'assigned_to_interface=true', presenter: addressPresenter },
}

/** Answers the plugin's two requests from the hosts, and leaves all other routes and requests unchanged. */
export function withHostInterfaces(route: Route): Route {
  const list = listsByRouteId[route.id]
  if (list === undefined) return route
  return {
    ...route,
    handle: async (call, input) => {
      if (!isInventoryPlugin(call)) return route.handle(call, input)
      const query = readListQuery(searchParamsOf(input.query))
      // With `fetch_all: false`, the plugin also names the hosts that it wants.
      const { virtual_machine_id: ids, ...others } = Object.fromEntries(query.filters)
      const pairs = Object.entries(others).map(([name, values]) => [name, values.join()])
      if (String(new URLSearchParams(pairs)) !== list.filters) return route.handle(call, input)
      await call.awaitRead()
      const context = contextOf(call)
      const filters = new Map(ids === undefined ? [] : [['id', ids]])
      return answerHostPage({ ...query, filters }, context, list.presenter(context))
    },
  }
}

function interfacePresenter(context: Context) {
  return ({ id, name, details, other }: Host): ResponseObject[] => [
    {
      id,
      name: INTERFACE_NAME,
      display: INTERFACE_NAME,
      virtual_machine: { id, url: urlOf(context, hostKind.path, id), display: name, name },
      enabled: true,
      mac_address: details?.mac ?? other?.details?.mac ?? null,
      count_ipaddresses: other ? 2 : 1,
      tags: [],
    },
  ]
}

function addressPresenter(context: Context) {
  const rule = hostNameRuleOf(context.call)
  const dnsNameOf = (address: Host): string =>
    rule.isSafeToResolve(address.fullName, asNamesake(address, context.reads))
      ? address.fullName
      : ''
  return (host: Host): ResponseObject[] =>
    (host.other ? [host, host.other] : [host]).map(address => ({
      ...presentFullObject(addressKind, address, context),
      assigned_object_type: 'virtualization.vminterface',
      assigned_object_id: host.id,
      dns_name: dnsNameOf(address),
    }))
}
