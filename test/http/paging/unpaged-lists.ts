// The responses under /api/v1 that hold an array of objects and have no pages, by the reason.

const reasons: { readonly [reason: string]: string } = {
  'The ledger refuses more than a fixed number, or deletes the oldest.':
    '/tokens /imports /custom-fields /zones/{name}/keys /cluster/invitations',
  'It has a row for each node of the cluster.': '/cluster/servers /cluster/status',
  'Each node keeps a fixed number in memory, and `limit` takes the newest.': '/dhcp/decisions',
  'It has at most one row.': '/allocations/{id}/other-family',
  'The request names its rows, by their ids or as a window of addresses.':
    '/access/changeable /networks/forecast /networks/{id}/addresses',
  'It is one object, whose arrays are its own settings or findings.':
    '/networks/{id}/dhcp /dhcp/explain /imports/{id} /zones/{name} /addresses/{ip}/related /access /session',
  'It is one object, and another route has its rows in pages.':
    '/ip-pools/{name} /rtrd-pools/{name} /sites/{name}',
  'It is a document or a report, which is only of use as a whole and from one revision.':
    '/export /dhcp/take-over /networks/{id}/dhcp/take-over /networks/labels',
  'It is a step in copying a zone. Each response is limited, may repeat names, and says in its body where to continue.':
    '/zones/{name}/record-sets /record-set-changes',
}

export const unpagedLists: readonly string[] = Object.values(reasons).flatMap(paths =>
  paths.split(' '),
)
