// The wrong results of a release that later builds correct on purpose. Each has its line in the changelog.

export type Correction = {
  /** The version that gave the wrong result. */
  readonly release: string
  readonly step: RegExp
  readonly difference: RegExp
  readonly reason: string
}

export const corrections: readonly Correction[] = [
  {
    release: '1.6.0',
    step: /^old on new node: ipam (backup \S+|cluster status) -o csv$/,
    difference:
      /^out\.rows\.0\.(restorable: "true" is now ""|last_backup\.checked_at: .* is now null)$/,
    reason: 'Its CLI cannot test the restore of a backup with command version 21, and says so.',
  },
  {
    release: '1.6.0',
    step: /^DELETE \/api\/(ipam\/(asn-ranges|vlan-groups)\/\d+\/|v1\/number-pools\/asns)$/,
    difference:
      /^(status: 204 is now 409|body: .* is now .*allocated numbers?\. Release them first.*)$/,
    reason: 'A VLAN or AS number pool that has numbers is deleted only with its contents.',
  },
  {
    release: '1.6.0',
    step: /^DELETE \/api\/(ipam\/asns\/\d+\/|v1\/number-pools\/step-vlans)$/,
    difference: /^the step no longer occurs$/,
    reason:
      'The program deletes the first and last item of each list, and the refused deletions change those.',
  },
  {
    release: '1.6.0',
    step: /^DELETE \/api\/tags\/10$/,
    difference: /^(status: 200 is now 409|body\.message: .* is now missing)$/,
    reason: 'The tag is still in use, because the deletion of a pool with numbers was refused.',
  },
]
