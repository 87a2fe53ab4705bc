// Schema 8: indexes the reservations outside any network (network_id 0, "waiting") by VRF and address family.

export const waiting0008 = `
CREATE INDEX reservations_waiting ON reservations (vrf_id, family, first) WHERE network_id = 0;
CREATE INDEX reservations_waiting_ranges ON reservations (vrf_id, family, first)
  WHERE network_id = 0 AND prefix_length IS NOT NULL;
`
