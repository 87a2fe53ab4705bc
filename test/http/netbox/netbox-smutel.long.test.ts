// Replays the requests that the Terraform provider smutel/netbox makes at commit 917fbcd4, as derived from its source.
// It reads each object after every write, and its client rejects a response that lacks a required field.
import { t } from '../../support/tap.js'
import { startNetBox } from './netbox.js'
import { missingIn } from './netbox-required.js'

const tag = { name: 'Managed', slug: 'managed' }
/** The provider names a tenant by what it has read from it, not by its id. */
const tenant = { name: 'Acme', slug: 'acme' }
/** A creation sends every attribute, including those that are not set. */
const unset = { comments: '', custom_fields: {}, description: '', tags: [tag] }

const netbox = await startNetBox(t)
await netbox.create('extras/tags/', tag)
const target = await netbox.create('ipam/route-targets/', { name: '65000:1' })

/** An update is a PUT of the required attributes and those that have changed. `kept` must survive it. */
const resources = [
  {
    list: 'tenancy/tenants',
    created: { ...unset, ...tenant },
    updated: { ...tenant, description: 'A customer' },
    kept: { tags: [tag], group: null },
  },
  {
    list: 'dcim/sites',
    created: {
      ...unset,
      name: 'HQ',
      slug: 'hq',
      status: 'planned',
      tenant,
      asns: [],
      facility: '',
      latitude: 0,
      longitude: 0,
      physical_address: '',
      shipping_address: '',
    },
    updated: {
      name: 'HQ',
      slug: 'hq',
      facility: 'Hall 2',
      latitude: 52.5,
      time_zone: 'Europe/Berlin',
    },
    kept: { tags: [tag], tenant, status: { value: 'planned' }, longitude: 0 },
  },
  {
    list: 'ipam/vrfs',
    created: {
      ...unset,
      name: 'lab',
      rd: '',
      enforce_unique: true,
      tenant,
      import_targets: [target.id],
      export_targets: [],
    },
    updated: { name: 'lab', rd: '65000:7', tenant: null },
    kept: { tags: [tag], enforce_unique: true, import_targets: [{ id: target.id }] },
  },
]

t.test('a tenant, a site and a VRF are created, refreshed, changed and destroyed', async t => {
  const paths: string[] = []
  for (const { list, created, updated, kept } of resources) {
    const { id } = await netbox.create(`${list}/`, created)
    const path = `${list}/${id}/`
    const first = await netbox.callNetBoxApi('GET', path)
    const put = await netbox.callNetBoxApi('PUT', path, updated)
    const second = await netbox.callNetBoxApi('GET', path)
    for (const { status, json } of [first, put, second])
      t.same([status, missingIn(json, 'full')], [200, []], list)
    t.has(second.json, { ...updated, ...kept }, list)
    paths.unshift(path)
  }
  for (const path of paths) {
    const statuses: number[] = []
    for (const method of ['GET', 'DELETE', 'GET'])
      statuses.push((await netbox.callNetBoxApi(method, path)).status)
    t.same(statuses, [200, 204, 404], path)
  }
})
