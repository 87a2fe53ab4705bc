// Schema 15: finds the conflicts of a member's networks without passing over those of the others.
export const conflicts0015 = `
CREATE INDEX conflicts_by_network ON claims (network_id) WHERE status = 0 AND former_macs IS NOT NULL;
`
