// What restore and recovery say about DHCP.

export function unsureNote(scopeCount: number): string {
  const scopes = scopeCount === 1 ? '1 scope is' : `${scopeCount} scopes are`
  return `${scopes} unsure for one lease time, as clients may have leases that this data lacks. A client that renews keeps its address; others get only addresses that answer no probe, and where no node can probe only their lease in this data. A device that sleeps cannot be found. To end it early: ipam dhcp resume`
}
