// Golden log commands for the transaction steps of command version 9, and for unique route distinguishers.
import type { Command, TransactionStep } from '../../../src/ledger/index.js'
import { number, numberPool } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

const anyRevision = { ifRevision: null } as const

export function wholeLists(script: GoldenScript): void {
  const vrf = (name: string, rd: string) =>
    ({ type: 'vrf.create', name, description: null, details: { customFields: { rd } } }) as const
  /** Runs the steps twice: rolled back, then applied. */
  const runWhole = (steps: readonly TransactionStep[]) => {
    const refused = { type: 'vrf.delete', id: 1, ...anyRevision } as const
    script.expectRefusal('step-refused', { type: 'transaction', steps: [...steps, refused] })
    script.run({ type: 'transaction', steps })
  }
  const target = (command: Command) => ({ id: script.runAndGetId(command), ...anyRevision })
  const tag = (name: string) =>
    ({ type: 'tag.create', name, color: null, description: null }) as const
  const field = (fieldName: string) =>
    ({
      type: 'custom-field.create',
      entityType: 'ip',
      fieldName,
      fieldType: 'text',
      isRequired: false,
      fieldOptions: null,
    }) as const
  const subnet = (cidr: string) =>
    ({
      type: 'subnet.create',
      vrf: 'lists-a',
      cidr,
      description: null,
      tags: [],
      subnet: { gateway: null, vlanId: 7, location: null, customFields: {} },
    }) as const
  const first = target(vrf('lists-a', '64900:1'))
  script.expectRefusal('rd-exists', vrf('lists-b', '64900:1'))
  const [someTag, someField] = [target(tag('lists-a')), target(field('lists_a'))]
  const network = target(subnet('172.29.0.0/24'))
  runWhole([vrf('lists-b', '64900:2'), tag('lists-b'), field('lists_b'), subnet('172.29.8.0/24')])
  script.expectRefusal('rd-exists', {
    type: 'vrf.update',
    ...first,
    set: { customFields: { rd: '64900:2' } },
  })
  const pools = ['64901', '64902'].map(administrator =>
    numberPool(`lists-${administrator}`, { administrator }),
  )
  const pool = { name: 'lists-64901', ...anyRevision }
  runWhole([
    ...pools.flatMap(each => [each, number(each.name)]),
    { type: 'number-pool.update', ...pool, set: { description: 'Edited' } },
    {
      type: 'number.update',
      pool: pool.name,
      value: '64901:0',
      ...anyRevision,
      set: { name: 'n' },
    },
    { type: 'vrf.update', ...first, set: { description: 'Edited' } },
    { type: 'tag.update', ...someTag, set: { name: 'lists-c' } },
    { type: 'custom-field.update', ...someField, set: { fieldName: 'lists_c' } },
    { type: 'network.resize', ...network, cidr: '172.29.0.0/23' },
    { type: 'network.move', ...network, vrf: 'lists-b' },
  ])
  runWhole([
    ...pools.map(({ name }) => ({ type: 'number-pool.delete', name, ...anyRevision }) as const),
    { type: 'network.delete', ...network },
    { type: 'tag.delete', ...someTag },
    { type: 'custom-field.delete', ...someField },
    { type: 'vrf.delete', ...target(vrf('lists-d', '64900:3')) },
  ])
}
