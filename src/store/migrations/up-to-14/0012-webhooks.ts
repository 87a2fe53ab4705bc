// Schema 12, events: the filter of webhooks that are sent changes, and the VRF of alerts.
// `filter_actions` is null for the webhooks of /ipam. Alerts so far were all in the default VRF.
export const webhooks0012 = `
ALTER TABLE webhooks ADD COLUMN filter_actions TEXT;
ALTER TABLE webhooks ADD COLUMN filter_vrf_id INTEGER;
ALTER TABLE webhooks ADD COLUMN filter_cidr TEXT;

ALTER TABLE alerts ADD COLUMN vrf_id INTEGER NOT NULL DEFAULT 1;
CREATE INDEX alerts_by_vrf ON alerts (vrf_id, resolved_ms);
`
