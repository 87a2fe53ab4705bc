// The meetings of features that a walk must bring about. That each command is accepted does not show that they do.
import { type Command, gatewayOf, type Outcome } from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import type { Step } from './episode.js'
import { spaceEventsOf, spaceMeetings } from './space-stories.js'

const CHANGES_MAX = 12
const reshaping = ['network.resize', 'network.split', 'network.merge', 'network.move']
const growing = ['network.resize', 'network.merge']
const carrying = [...growing, 'network.move']

const typesByEvent: Readonly<Record<string, readonly string[]>> = {
  'range.moved': ['network.create', 'region.create', ...reshaping],
  'range-in-the-way': ['network.create', 'pool.create', 'network.resize', 'network.split'],
  'no-network-matches': ['allocation.create', 'network.create'],
  'networks-full': ['allocation.create', 'network.create'],
  'a referenced address was skipped in a network': ['allocation.create', 'allocation.move', 'bulk'],
  'a referenced address was skipped in a range': ['allocation.create', 'allocation.move'],
  'only used addresses were left': ['allocation.create', 'allocation.move'],
  'range-full': ['allocation.create'],
  'run-is-open': ['allocation.restore'],
  'a number pool grew': ['number-pool.update'],
  'number-outside-pool': ['number-pool.update'],
  'a VNI': ['number.allocate', 'number.release'],
  'vlan-in-use': ['number.release', 'number-pool.delete'],
  'network.updated': ['number.update'],
  'an outside address': ['allocation.create', 'allocation.release', 'allocation.restore', 'expire'],
  'an adopted outside address': ['network.create', 'network.resize', 'pool.create'],
  'an address in a range': ['allocation.create', 'allocation.restore', 'expire'],
  "the gateway's address": ['allocation.create', 'allocation.restore', 'expire'],
  'a network with all_usable': ['subnet.update', 'pool.create', ...reshaping],
  'a change of all_usable in a pool': ['subnet.update'],
  'a change by grants': [
    'allocation.create',
    'network.create',
    'transaction',
    'import.advance',
    'holder.release',
    'holder.keep',
    'record.create',
    'dhcp.set',
    'sightings.record',
    ...reshaping,
  ],
  'not-granted': ['allocation.create', 'network.create', 'network.resize'],
  'grant-limit': ['allocation.create', 'allocation.release', 'network.split'],
  // A clash on a resize or deletion is too rare to be drawn; `holder-meetings.test.ts` has both.
  'holder-taken': ['allocation.restore', 'network.merge'],
  'holder-differs': ['allocation.create', 'block.allocate', 'network.create', 'number.allocate'],
  'a pool chose a value beside those of VRFs': ['number.allocate'],
  'a holder moved': ['network.create', ...reshaping],
  'a holder came to a shared address': ['allocation.create', 'transaction'],
  'a holder left a shared address': ['holder.release', 'holder.keep', 'transaction'],
  'a name came or went': [
    'allocation.move',
    'allocation.create',
    'allocation.update',
    'allocation.release',
    'allocation.restore',
    'expire',
    'network.move',
    'dhcp.lease',
    'transaction',
  ],
  'a DHCP lease': [
    'dhcp.set',
    'dhcp.lease',
    'dhcp.end',
    'allocation.update',
    'allocation.release',
    'allocation.restore',
    'expire',
    'transaction',
  ],
  'a discovered reservation': [
    'sightings.record',
    'sightings.forget',
    'sightings.sweep',
    'allocation.create',
    'dhcp.lease',
    'import.advance',
    'network.create',
    'transaction',
    ...reshaping,
  ],
  "a static device's allocation ended": [
    'allocation.move',
    'allocation.release',
    'expire',
    'holder.release',
    'holder.keep',
    'import.advance',
    'transaction',
  ],
  "an unlogged device's allocation ended": ['allocation.release'],
  'a static device changed networks': ['network.create', 'network.split'],
  'an address went back to its device': ['allocation.move', 'allocation.create', 'dhcp.lease'],
  'an address went back by another MAC': ['allocation.create', 'dhcp.lease'],
  'a further MAC was acknowledged': ['dhcp.promise'],
  'an address was handed over': ['allocation.update'],
  'a device is gone': ['allocation.create', 'allocation.release', 'network.delete-with-contents'],
  'a device was not gone': ['deletion.undo'],
  'scope-enabled': ['network.delete-with-contents'],
  'a device let go': ['dhcp.end', 'dhcp.give-up'],
  'lease-in-the-way': ['network.delete', 'network.move'],
  'a lease made static': ['allocation.renew', 'allocation.restore'],
  'range.created': ['dhcp.set'],
  'range-is-served': ['range.delete'],
  'dhcp-is-on': reshaping,
  'a dry run judged': [...reshaping, 'network.delete'],
  'names appear': carrying,
  'names vanish': ['network.move'],
  'somebody gains': reshaping,
  'somebody loses': [...carrying, 'network.delete'],
  'a token loses': ['network.resize'],
  'clients get a new mask': growing,
  'a served network grew': growing,
  'zones follow': carrying,
  'a reverse zone made': ['network.resize'],
  'grants follow': carrying,
  'addresses handed over': ['network.merge', 'network.delete'],
  'a served growth undone': ['transaction'],
  'a creation undone': ['transaction'],
  'a merge undone': ['transaction'],
  'carried zones went back': ['transaction'],
  'carried grants went back': ['transaction'],
  'carry-not-permitted': carrying,
  'cannot-carry': ['network.move'],
  'a range rolled back': ['transaction'],
  'all_usable rolled back': ['transaction'],
  'a member brought back an allocation': ['allocation.restore', 'transaction', 'deletion.undo'],
  "a source's run: network.deleted": ['import.advance'],
  "a source's run: allocation.released": ['import.advance'],
  'an undo brought back the network of a source': ['import.advance'],
  'a member brought back a network': ['deletion.undo'],
  "a zone did not publish a member's name": ['zone.update'],
  "a member's address got the name of another's host": [
    'allocation.create',
    'allocation.restore',
    'deletion.undo',
    'import.advance',
    'transaction',
  ],
  'an object of a renamed site got a site again': [
    'allocation.restore',
    'deletion.undo',
    'transaction',
  ],
  'an old address was reassigned': ['deletion.undo', 'transaction'],
  'an old host-name was reassigned': ['allocation.restore'],
  'an old mac was reassigned': ['allocation.restore'],
  'an old route-target was reassigned': ['transaction'],
  'an admin lists an address by the site of an outer network': ['list'],
  'a member lists an address by the site of an outer network': ['list'],
}

const UNDO_EVENTS: { readonly [Type in Command['type']]?: readonly string[] } = {
  'creation.undo': ['a creation undone'],
  'merge.undo': ['a merge undone'],
}

export const meetings: readonly string[] = Object.entries({
  ...typesByEvent,
  ...spaceMeetings,
}).flatMap(([event, types]) => types.map(type => `${type}: ${event}`))

/** Called right after the step. May name others than `meetings`. */
export function meetingsOf(reads: Reads, { command, revision }: Step, outcome: Outcome): string[] {
  const events = outcome.ok ? eventsOf(reads, revision) : refusalEventsOf(command, outcome)
  if (outcome.ok && command.type === 'transaction')
    for (const { type } of command.steps) events.push(...(UNDO_EVENTS[type] ?? []))
  return [...new Set(events)].map(event => `${command.type}: ${event}`)
}

function refusalEventsOf(command: Command, { refusal }: Outcome & { ok: false }): string[] {
  const cause = refusal.code === 'step-refused' ? refusal.refusal : refusal
  if (cause.code === 'value-reassigned') return [`an old ${cause.kind} was reassigned`]
  if (command.type !== 'transaction' || !('step' in refusal)) return [refusal.code]
  return command.steps.slice(0, refusal.step).flatMap(step => {
    if (step.type.startsWith('range.')) return ['a range rolled back']
    return step.type === 'subnet.update' && 'allUsable' in step.set
      ? ['all_usable rolled back']
      : []
  })
}

function eventsOf(reads: Reads, revision: number): string[] {
  const changes = reads.changesBefore(null, CHANGES_MAX).filter(one => one.revision === revision)
  const isHidden = (id: unknown) => reads.rows.outsideNetworks.byKey(Number(id)) !== null
  const events = changes.flatMap(({ action, entity, entityId, before, after }) => {
    const allocation = entity === 'allocation' ? reads.allocation(entityId) : null
    const network = reads.network(allocation?.networkId ?? Number(after?.network_id ?? entityId))
    const isNetwork = entity === 'network'
    const [had = 0, has = 0] = [before, after].map(one => (one?.holders as string[])?.length ?? 0)
    const happened = {
      'a number pool grew':
        entity === 'number-pool' && Number(after?.range_end) > Number(before?.range_end),
      'a VNI':
        entity === 'number' &&
        reads.plan.numberPools(['vni']).some(({ id }) => id === after?.pool_id),
      'a DHCP lease': after?.dhcp,
      'a discovered reservation': after?.discovered,
      'a lease made static': before?.dhcp && !after?.dhcp,
      'a holder moved': action === 'allocation.moved' && has > 0,
      'a holder came to a shared address': before && has > had,
      'a holder left a shared address': allocation && has < had,
      'an outside address': allocation && isHidden(allocation.networkId),
      'an adopted outside address':
        allocation && before && isHidden(before.network_id) && !isHidden(allocation.networkId),
      'an address in a range':
        allocation && reads.plan.rangesOf(allocation.networkId, allocation)[0],
      "the gateway's address": allocation && network && gatewayOf(network) === allocation.first,
      'a network with all_usable': isNetwork && network?.allUsable,
      'a change of all_usable in a pool':
        isNetwork && network?.pool && before?.all_usable !== after?.all_usable,
    }
    return [action, ...Object.entries(happened).flatMap(([event, is]) => (is ? [event] : []))]
  })
  return [...events, ...spaceEventsOf(changes)]
}
