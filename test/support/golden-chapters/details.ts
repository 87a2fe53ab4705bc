// Golden log commands for the details (title, tags, custom fields) of VRFs, tags, numbers and number pools (command
// version 8), including tags that represent an object such as a tenant.
// A golden log is a recorded log that later versions must replay with the same results.
import type { Command } from '../../../src/ledger/index.js'
import { allocate, network, number, numberPool, release } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

const anyRevision = { ifRevision: null } as const

export function details(script: GoldenScript): void {
  tagDetails(script)
  numberDetails(script)
  vrfDetails(script)
  customFieldDetails(script)
  subnetInOneTransaction(script)
}

function tagDetails(script: GoldenScript): void {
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
  const acme = script.runAndGetId(
    tag('tenant=acme', 'Acme', { tags: ['blue'], customFields: { floor: 2 } }),
  )
  const blue = script.runAndGetId(tag('blue', null))
  const id = script.runAndGetId(network('10.61.0.0/24', { tags: ['tenant=acme', 'blue'] }))
  const allocationId = script.runAndGetId(allocate(id, { count: 1 }, { tags: ['tenant=acme'] }))
  script.run(change(acme, { title: 'Acme Ltd', customFields: { floor: null, size: 9 } }))
  script.run(change(acme, { title: 'Acme Ltd' }))
  script.expectRefusal('tag-in-use', change(acme, { name: 'tenant=other' }))
  script.expectRefusal('tag-in-use', { type: 'tag.delete', id: acme, ...anyRevision })
  script.expectRefusal('invalid', change(acme, { title: '' }))
  script.expectRefusal('invalid', change(acme, { tags: ['a=1', 'a=2'] }))
  script.run(change(blue, { name: 'azure' }))
  // A transaction that is refused halfway leaves the tags as they were.
  const removeTags = { type: 'network.update', id, ...anyRevision, set: { tags: [] } } as const
  const steps = [
    removeTags,
    { ...release(allocationId), hold: false },
    release(allocationId),
  ] as const
  script.expectRefusal('step-refused', { type: 'transaction', steps })
  script.expectRefusal('tag-in-use', { type: 'tag.delete', id: acme, ...anyRevision })
  script.run(removeTags)
  script.expectRefusal('tag-in-use', { type: 'tag.delete', id: acme, ...anyRevision })
  script.run(release(allocationId))
  script.run(change(acme, { name: 'tenant=other' }))
  script.run({ type: 'tag.delete', id: acme, ...anyRevision })
}

function customFieldDetails(script: GoldenScript): void {
  const field = { entityType: 'ip', fieldName: 'floor', fieldType: 'number' } as const
  const attributes = { isRequired: false, fieldOptions: null, details: { title: 'Floor' } }
  const id = script.runAndGetId({ type: 'custom-field.create', ...field, ...attributes })
  script.run({
    type: 'custom-field.update',
    id,
    ...anyRevision,
    set: { title: 'Storey', isRequired: true },
  })
  script.run({ type: 'custom-field.delete', id, ...anyRevision })
}

function numberDetails(script: GoldenScript): void {
  const range = { rangeStart: 1, rangeEnd: 4094 }
  const vlans = { kind: 'vlan', format: null, administrator: null, ...range } as const
  const attributes = { title: 'Campus', tags: ['site=hq'] }
  script.run(numberPool('campus', { ...vlans, details: attributes }))
  const edit = { customFields: { scope: 'hq' } }
  script.run({ type: 'number-pool.update', name: 'campus', ...anyRevision, set: edit })
  script.run({ ...number('campus', '30'), name: 'web', details: { tags: ['role=servers'] } })
  script.run({ ...number('campus'), details: { customFields: { floor: 2 } } })
  const change = (value: string, set: object): Command => {
    return { type: 'number.update', pool: 'campus', value, ...anyRevision, set }
  }
  script.run(change('30', { name: 'www', owner: 'ada', description: 'Büro' }))
  script.run(change('30', { name: 'www' }))
  script.run(change('30', { tags: [], name: null }))
  script.expectRefusal('number-not-found', change('31', { name: 'www' }))
  script.expectRefusal('invalid', change('30', { name: '' }))
  script.expectRefusal('revision-mismatch', { ...change('30', {}), ifRevision: 1 } as Command)
  script.run({ type: 'number.release', pool: 'campus', value: '1', ...anyRevision })
}

function vrfDetails(script: GoldenScript): void {
  const attributes = { tags: ['tenant=acme'], customFields: { rd: '65000:1' } }
  const result = script.run({
    type: 'vrf.create',
    name: 'cells',
    description: null,
    details: attributes,
  })
  const id = result.type === 'vrf' ? result.vrf.id : 0
  script.run({
    type: 'vrf.update',
    id,
    ...anyRevision,
    set: { customFields: { rd: null }, tags: [] },
  })
  script.run({ type: 'vrf.delete', id, ...anyRevision })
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
      // The network that step 0 creates.
      id: { step: 0 },
      ...anyRevision,
      set: { gateway, vlanId: 30 },
    }) as const
  script.expectRefusal('step-refused', {
    type: 'transaction',
    steps: [createNetwork, subnet('10.9.0.1')],
  })
  script.run({ type: 'transaction', steps: [createNetwork, subnet('10.62.0.1')] })
}
