// Schema 13: teams, grants, narrowed tokens, service accounts and the users of identity providers. Codes: role
// 3 member; level 0 view, 1 allocate, 2 manage; kind of scope 0 VRF, 1 CIDR, 2 number pool.
// `narrowing_scopes` is a JSON list of [kind, id, CIDR].

export const access0013 = `
ALTER TABLE state ADD COLUMN last_team_id INTEGER NOT NULL DEFAULT 0;
ALTER TABLE state ADD COLUMN last_grant_id INTEGER NOT NULL DEFAULT 0;

CREATE TABLE teams (
  id INTEGER PRIMARY KEY, name TEXT NOT NULL, description TEXT, user_ids TEXT NOT NULL, groups TEXT NOT NULL,
  created_ms INTEGER NOT NULL, updated_ms INTEGER NOT NULL, revision INTEGER NOT NULL
) STRICT;

CREATE TABLE grants (
  id INTEGER PRIMARY KEY, user_id INTEGER, team_id INTEGER, scope_kind INTEGER NOT NULL, scope_id INTEGER NOT NULL,
  scope_cidr TEXT, level INTEGER NOT NULL, own_only INTEGER NOT NULL, addresses_max INTEGER,
  prefix_length_min INTEGER, created_ms INTEGER NOT NULL, revision INTEGER NOT NULL
) STRICT;

ALTER TABLE users ADD COLUMN is_service INTEGER NOT NULL DEFAULT 0;
ALTER TABLE users ADD COLUMN identity_issuer TEXT;
ALTER TABLE users ADD COLUMN identity_subject TEXT;
ALTER TABLE users ADD COLUMN groups TEXT NOT NULL DEFAULT '[]';
ALTER TABLE users ADD COLUMN tokens_until_ms INTEGER;

ALTER TABLE api_tokens ADD COLUMN narrowing_scopes TEXT;
ALTER TABLE api_tokens ADD COLUMN narrowing_level INTEGER;

-- For the lists of a caller who sees only some networks. An allocation that does not expire is in none of them.
CREATE INDEX claims_by_network_expiry ON claims (network_id, expires_ms) WHERE status = 0 AND expires_ms IS NOT NULL;
CREATE INDEX reservations_by_network ON reservations (network_id);
CREATE INDEX reservations_by_network_expiry ON reservations (network_id, expires_ms) WHERE expires_ms IS NOT NULL;
`
