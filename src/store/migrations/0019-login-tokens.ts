// Schema 19: whether an API token was saved by `ipam login`, and so ends with its user's sessions.

export const loginTokens0019 = `
ALTER TABLE api_tokens ADD COLUMN is_login INTEGER NOT NULL DEFAULT 0;
`
