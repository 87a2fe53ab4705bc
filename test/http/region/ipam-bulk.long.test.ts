// Bulk tagging of regions (/24 networks) and hosts under `/ipam`: done at once, or as a background job.
// `ipam.region(x, y)` creates the region 10.x.y.0/24, and `ipam.hosts` creates hosts in one. Both return ids.
import { t } from '../../support/tap.js'
import { type IpamHarness, startIpam, statusAndCode } from './ipam.js'

const PATH = '/ipam/bulk/tags'

const bulk = (
  ipam: IpamHarness,
  resource_ids: readonly string[],
  more = {},
  username = 'manager',
) =>
  ipam.callAs(username, 'POST', PATH, {
    resource_type: 'region',
    resource_ids,
    operation: 'add',
    tags: { environment: 'production' },
    ...more,
  })
const unknownRegionIds = (ipam: IpamHarness, count: number) =>
  Array.from({ length: count }, (_, n) => ipam.uuid('region', 1000 + n))
const tagsOf = ({ gateway }: IpamHarness, id: number) => gateway.store.reads.network(id)?.tags

t.test('up to a hundred resources are tagged at once, each with its own result', async t => {
  const ipam = await startIpam(t)
  const id = ipam.addRegion(5, 1, 'One', ['team=net'])
  const [known, ...others] = [ipam.uuid('region', id), ipam.uuid('region', 999), 'invalid_id']
  const done = await bulk(ipam, [known ?? '', ...others])
  t.equal(done.status, 200)
  t.match(done.json, { job_id: null, total_requested: 3, successful: 1, failed: 2 })
  t.strictSame(done.json.results[0], {
    resource_id: known,
    success: true,
    message: 'Tags updated successfully',
  })
  for (const [n, resource_id] of others.entries()) {
    t.match(done.json.results[n + 1], { resource_id, success: false, error: /.+/ })
    t.notOk('message' in done.json.results[n + 1])
  }
  t.strictSame(tagsOf(ipam, id), ['team=net', 'environment=production'])
  await bulk(ipam, [known ?? ''], { operation: 'remove', tags: { team: 'whatever' } })
  t.strictSame(tagsOf(ipam, id), ['environment=production'])
  await bulk(ipam, [known ?? ''], { operation: 'replace', tags: { a: '1', b: '' } })
  t.strictSame(tagsOf(ipam, id), ['a=1', 'b'])
})

t.test('hosts can be tagged like regions', async t => {
  const ipam = await startIpam(t)
  const [host = 0] = ipam.addHosts(ipam.addRegion(5, 1), 'db-1')
  const done = await bulk(ipam, [ipam.uuid('host', host)], { resource_type: 'host' })
  t.match(done.json, { successful: 1, failed: 0 })
  t.strictSame(ipam.gateway.store.reads.allocation(host)?.tags, ['environment=production'])
})

t.test('more than a hundred resources are tagged by a background job', async t => {
  const ipam = await startIpam(t)
  const id = ipam.addRegion(5, 1)
  const ids = [ipam.uuid('region', id), ...unknownRegionIds(ipam, 119)]
  const queued = await bulk(ipam, ids)
  t.equal(queued.status, 202)
  const { job_id, status_url } = queued.json
  t.match(queued.json, {
    status: 'pending',
    total_requested: 120,
    message: 'Bulk operation queued for processing',
    status_url: `/ipam/bulk/jobs/${job_id}`,
  })
  t.equal(queued.headers.get('location'), status_url)
  const read = async (name = 'manager') => (await ipam.callAs(name, 'GET', status_url)).json
  const pending = await read()
  t.match(pending, {
    job_id,
    status: 'pending',
    progress: { total: 120, processed: 0, successful: 0, failed: 0 },
    completed_at: null,
  })
  t.notOk('results' in pending)

  ipam.gateway.apply({ type: 'job.advance', id: 1, from: 0, count: 50 })
  const processing = await read()
  t.match(processing, {
    status: 'processing',
    progress: { processed: 50, successful: 1, failed: 49 },
  })
  t.notOk('results' in processing)
  ipam.gateway.timeMs += 60_000
  for (const from of [50, 100]) ipam.gateway.apply({ type: 'job.advance', id: 1, from, count: 50 })
  const done = await read()
  t.match(done, {
    status: 'completed',
    progress: { total: 120, processed: 120, successful: 1, failed: 119 },
    created_at: '2025-11-12T10:00:00Z',
    completed_at: '2025-11-12T10:01:00Z',
  })
  t.strictSame(done.results[0], { resource_id: ids[0], success: true })
  t.match(done.results[119], { resource_id: ids[119], success: false, error: /.+/ })
  t.strictSame(tagsOf(ipam, id), ['environment=production'])
  t.equal((await ipam.callAs('admin', 'GET', status_url)).status, 200)
  t.equal(
    statusAndCode(await ipam.callAs('reader', 'GET', status_url)),
    '404 not_found',
    "another user's job",
  )
  t.equal(
    statusAndCode(await ipam.callAs('manager', 'GET', '/ipam/bulk/jobs/none')),
    '404 not_found',
  )
})

t.test('too many, repeated or no resources are refused', async t => {
  const ipam = await startIpam(t)
  const [one = ''] = unknownRegionIds(ipam, 1)
  for (const [ids, more] of [
    [[], {}],
    [unknownRegionIds(ipam, 501), {}],
    [[one, one], {}],
    [[one, one.toUpperCase()], {}],
    [[one], { operation: 'erase' }],
    [[one], { resource_type: 'country' }],
    [[one], { tags: { 'a=b': 'c' } }],
    [[one], { tags: ['a'] }],
    [[one], { tags: { a: 7 } }],
  ] as const)
    t.equal(
      statusAndCode(await bulk(ipam, ids, more)),
      '400 validation_error',
      JSON.stringify(more),
    )
  t.equal(statusAndCode(await bulk(ipam, [one], {}, 'reader')), '403 forbidden')
})
