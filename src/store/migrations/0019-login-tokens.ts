// Schema 19: whether an API token was saved by `ipam login`, and so ends with its user's sessions.
import type { Reverse } from './reverse.js'

export const loginTokens0019 = `
ALTER TABLE api_tokens ADD COLUMN is_login INTEGER NOT NULL DEFAULT 0;
`

export const loginTokens0019Reverse: Reverse = {
  sql: `
ALTER TABLE api_tokens DROP COLUMN is_login;
`,
  losses: { 'tokens of ipam login that end with a new password': 'api_tokens WHERE is_login = 1' },
  copies: 1,
}
