// What restore and recovery say about DHCP.

export function unsureNote(scopeCount: number): string {
  const scopes = scopeCount === 1 ? '1 scope is' : `${scopeCount} scopes are`
  return `${scopes} unsure for one lease time, as clients may have leases that this data lacks. They keep them; new clients get only addresses that answer no probe, and none where no node can probe. A device that sleeps cannot be found. To end it early: ipam dhcp resume`
}
