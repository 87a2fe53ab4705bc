// Golden log commands for the details (title, tags, custom fields) of VRFs, tags, numbers and number pools (command
// version 8), including tags that represent an object such as a tenant.
import type { Command } from '../../../src/ledger/index.js'
import { allocate, network, number, numberPool, release } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

const anyRevision = { ifRevision: null } as const

export function details(script: GoldenScript): void {
  titledTags(script)
  detailedNumbers(script)
  detailedVrfs(script)
  detailedFields(script)
  subnetInOneTransaction(script)
}

function titledTags(script: GoldenScript): void {
  const tag = (name: string, title: string | null, set: object = {}): Command => {
    const attributes = { title, ...set }
    return { type: 'tag.create', name, color: null, description: null, details: attributes }
  }
  const change = (id: number, set: object): Command => ({
    type: 'tag.update',
    id,
    ...anyRevision,
    set,
  })
  const acme = script.made(
    tag('tenant=acme', 'Acme', { tags: ['blue'], customFields: { floor: 2 } }),
  )
  const plain = script.made(tag('blue', null))
  const id = script.made(network('10.61.0.0/24', { tags: ['tenant=acme', 'blue'] }))
  const claim = script.made(allocate(id, { count: 1 }, { tags: ['tenant=acme'] }))
  script.does(change(acme, { title: 'Acme Ltd', customFields: { floor: null, size: 9 } }))
  script.does(change(acme, { title: 'Acme Ltd' }))
  script.refused('tag-in-use', change(acme, { name: 'tenant=other' }))
  script.refused('tag-in-use', { type: 'tag.delete', id: acme, ...anyRevision })
  script.refused('invalid', change(acme, { title: '' }))
  script.refused('invalid', change(acme, { tags: ['a=1', 'a=2'] }))
  script.does(change(plain, { name: 'azure' }))
  // A transaction that is refused halfway leaves the tags as they were.
  const untagged = { type: 'network.update', id, ...anyRevision, set: { tags: [] } } as const
  const steps = [untagged, { ...release(claim), hold: false }, release(claim)] as const
  script.refused('step-refused', { type: 'transaction', steps })
  script.refused('tag-in-use', { type: 'tag.delete', id: acme, ...anyRevision })
  script.does(untagged)
  script.refused('tag-in-use', { type: 'tag.delete', id: acme, ...anyRevision })
  script.does(release(claim))
  script.does(change(acme, { name: 'tenant=other' }))
  script.does({ type: 'tag.delete', id: acme, ...anyRevision })
}

function detailedFields(script: GoldenScript): void {
  const field = { entityType: 'ip', fieldName: 'floor', fieldType: 'number' } as const
  const attributes = { isRequired: false, fieldOptions: null, details: { title: 'Floor' } }
  const id = script.made({ type: 'custom-field.create', ...field, ...attributes })
  script.does({
    type: 'custom-field.update',
    id,
    ...anyRevision,
    set: { title: 'Storey', isRequired: true },
  })
  script.does({ type: 'custom-field.delete', id, ...anyRevision })
}

function detailedNumbers(script: GoldenScript): void {
  const range = { rangeStart: 1, rangeEnd: 4094 }
  const vlans = { kind: 'vlan', format: null, administrator: null, ...range } as const
  const attributes = { title: 'Campus', tags: ['site=hq'] }
  script.does(numberPool('campus', { ...vlans, details: attributes }))
  const edit = { customFields: { scope: 'hq' } }
  script.does({ type: 'number-pool.update', name: 'campus', ...anyRevision, set: edit })
  script.does({ ...number('campus', '30'), name: 'web', details: { tags: ['role=servers'] } })
  script.does({ ...number('campus'), details: { customFields: { floor: 2 } } })
  const change = (value: string, set: object): Command => {
    return { type: 'number.update', pool: 'campus', value, ...anyRevision, set }
  }
  script.does(change('30', { name: 'www', owner: 'ada', description: 'Büro' }))
  script.does(change('30', { name: 'www' }))
  script.does(change('30', { tags: [], name: null }))
  script.refused('number-not-found', change('31', { name: 'www' }))
  script.refused('invalid', change('30', { name: '' }))
  script.refused('revision-mismatch', { ...change('30', {}), ifRevision: 1 } as Command)
  script.does({ type: 'number.release', pool: 'campus', value: '1', ...anyRevision })
}

function detailedVrfs(script: GoldenScript): void {
  const attributes = { tags: ['tenant=acme'], customFields: { rd: '65000:1' } }
  const result = script.does({
    type: 'vrf.create',
    name: 'cells',
    description: null,
    details: attributes,
  })
  const id = result.type === 'vrf' ? result.vrf.id : 0
  script.does({
    type: 'vrf.update',
    id,
    ...anyRevision,
    set: { customFields: { rd: null }, tags: [] },
  })
  script.does({ type: 'vrf.delete', id, ...anyRevision })
}

/** Creates a network and sets its subnet fields in one transaction. */
function subnetInOneTransaction(script: GoldenScript): void {
  const createNetwork = { ...network('10.62.0.0/24'), type: 'network.create' } as Extract<
    Command,
    { type: 'network.create' }
  >
  const subnet = (gateway: string) =>
    ({
      type: 'subnet.update',
      id: { step: 0 },
      ...anyRevision,
      set: { gateway, vlanId: 30 },
    }) as const
  script.refused('step-refused', {
    type: 'transaction',
    steps: [createNetwork, subnet('10.9.0.1')],
  })
  script.does({ type: 'transaction', steps: [createNetwork, subnet('10.62.0.1')] })
}
