// Deleting sites and networks over HTTP: previews, retries, and what a member may see and do.
import { t } from '../support/tap.js'
import { listed, startScoped } from './access/scoped.js'

t.test('deletion', async t => {
  const { admin, anna, make } = await startScoped(t, 'manage')
  await admin('PATCH networks/net-2', { site: 'Bad Ems' })
  await admin('PATCH networks/net-4', { site: 'ulm' })
  await make('networks', { cidr: '10.1.8.0/22', site: 'bonn' })
  await make('networks', { cidr: '10.1.9.0/24' })
  await make('allocations', { ip: '10.1.2.5' })

  await t.test('a plain dry run has its warnings in a header', async t => {
    const warnings = async (): Promise<unknown> => {
      const { json, headers } = await admin('DELETE networks/net-2?dry_run=true')
      t.same(
        Object.keys(json),
        ['dry_run', 'created', 'changed', 'deleted', 'adopted'],
        'a further field would shift CSV columns',
      )
      return JSON.parse(headers.get('ipam-warnings') ?? '[]')
    }
    t.same(await warnings(), [
      {
        code: 'grants-shrink',
        message:
          'This change takes the space that it frees out of 1 grant (anna: 10.1.0.0/16), so that the next tenant is not exposed.',
        details: { count: 1, names: 'anna: 10.1.0.0/16' },
      },
    ])
  })

  await t.test('a dry run says whether the deletion can be undone', async t => {
    t.equal((await admin('DELETE networks/net-6?dry_run=true')).json.deleted[0].undoable, true)
    t.equal(
      (await admin('DELETE networks/net-3?dry_run=true&to_parent=true')).json.deleted[0].undoable,
      true,
    )
  })

  await t.test('a request and its dry run are refused alike', async t => {
    for (const [path, reason] of Object.entries({
      'sites/bad-ems?': 'site-in-use',
      'sites/ulm?': 'site-not-found',
      'networks/net-3?with_contents=false': 'network-in-use',
      'networks/net-4?with_contents=true': 'network-not-found',
      'networks/net-3?with_contents=true&to_parent=true': 'invalid',
      'networks/net-2?if_contents=1': 'invalid',
      'networks/net-3?with_contents=true&if_contents=1': 'deletion-changed',
    }))
      for (const query of ['', '&dry_run=true'])
        t.equal((await anna(`DELETE ${path}${query}`)).json.reason, reason, path + query)
  })

  await t.test('a retry gets the revision to undo', async t => {
    const request = 'DELETE sites/bad-ems?with_contents=true'
    const { json: preview } = await anna(`${request}&dry_run=true`)
    t.has(preview, {
      deleted: [{ id: 'net-2' }, { id: 'net-3' }],
      contents: { counts: { networks: 2, allocations: 1 }, remaining_networks: [{ id: 'net-5' }] },
    })
    const send = () =>
      anna(`${request}&if_contents=${preview.contents.digest}`, undefined, {
        'Idempotency-Key': 'a',
      })
    const { json } = await send()
    t.same(await listed(anna, 'networks', 'id'), ['net-5', 'net-6'])
    await make('vrfs', { name: 'lab' })
    t.strictSame((await send()).json, json)
    t.has(await anna(`POST changes/${json.revision}/undo`), { status: 200 })
    t.strictSame((await send()).json, json)
    t.same(await listed(anna, 'allocations', 'ip'), ['10.1.2.5'])
  })

  await t.test('the history offers an undo for each kind of deletion', async t => {
    for (const request of [
      'DELETE networks/net-6',
      'DELETE networks/net-3?with_contents=true',
      'DELETE networks/net-3?to_parent=true',
    ]) {
      await admin(request)
      const [entry] = (await admin('GET changes?entity_type=subnet&action=DELETE')).json.data
      t.equal(entry.can_undo, true, request)
      t.equal((await admin(`POST changes/${entry.revision}/undo`)).status, 200)
    }
  })
})
