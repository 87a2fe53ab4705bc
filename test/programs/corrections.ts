// The wrong results of a release that later builds correct on purpose. Each has its line in the changelog.

export type Correction = {
  /** The version that gave the wrong result. */
  readonly release: string
  readonly step: RegExp
  readonly difference: RegExp
  readonly reason: string
}

/** The two zones and three custom fields that change places in an export, and the values in which they differ. */
const REORDERED_FIELD = /(zone\.[23]\.(zone|networks|contact)|field\.[012]\.(name|custom_fields))/
  .source
const REORDERED_VALUE = `(${[
  /"(hostmaster\.)?(sparse\.example|5\.168\.192\.in-addr\.arpa)"/.source,
  /"(198\.19\.1\.0\/24|field1|field2|team)?"/.source,
  /\{"type":"text","description":"PUT"\}/.source,
].join('|')})`

export const corrections: readonly Correction[] = [
  {
    release: '1.5.0',
    step: /^GET \/api\/ipam\/(ip-addresses|prefixes|ip-ranges)\/\?vrf_id=1$/,
    difference: /^body\.(count: 0 is|results: 0 items are) now /,
    reason: "NetBox's lists were empty when they were filtered by the id of the default VRF.",
  },
  {
    release: '1.5.0',
    step: /^old on new node: ipam (backup \S+|cluster status) -o csv$/,
    difference:
      /^out\.rows\.0\.(restorable: "true" is now ""|last_backup\.checked_at: .* is now null)$/,
    reason: 'Its CLI cannot test the restore of a backup with command version 20, and says so.',
  },
  {
    release: '1.5.0',
    step: /the state after the (old export as (json|xlsx)$|new export )/,
    difference: RegExp(`^${REORDERED_FIELD}: ${REORDERED_VALUE} is now ${REORDERED_VALUE}$`),
    reason:
      "An import's undo kept what had been edited and changed back. Those rows then came first in the next export.",
  },
  {
    release: '1.5.0',
    step: /POST \/api\/v1\/changes\/REVISION\/undo create_network$/,
    difference:
      /^[\w.]+: ".*creating or deleting a network is not reversible.*" is now ".*it created a network or pool; delete that instead/,
    reason: 'The refusal said that the deletion of a network cannot be undone, although it can.',
  },
]
