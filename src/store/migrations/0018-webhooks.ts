// Schema 18: a webhook's format (0 JSON, 1 Slack) and encrypted credentials, and what resending missed events needs.
import type { Reverse } from './reverse.js'

export const webhooks0018 = `
ALTER TABLE webhooks ADD COLUMN format INTEGER NOT NULL DEFAULT 0;
ALTER TABLE webhooks ADD COLUMN secret_url TEXT;
ALTER TABLE webhooks ADD COLUMN authorization TEXT;
ALTER TABLE webhooks ADD COLUMN has_authorization INTEGER NOT NULL DEFAULT 0;
ALTER TABLE webhooks ADD COLUMN first_missed INTEGER;
ALTER TABLE webhooks ADD COLUMN resends INTEGER NOT NULL DEFAULT 0;
`

export const webhooks0018Reverse: Reverse = {
  sql: `
ALTER TABLE webhooks DROP COLUMN resends;
ALTER TABLE webhooks DROP COLUMN first_missed;
ALTER TABLE webhooks DROP COLUMN has_authorization;
ALTER TABLE webhooks DROP COLUMN authorization;
ALTER TABLE webhooks DROP COLUMN secret_url;
ALTER TABLE webhooks DROP COLUMN format;
`,
  losses: {
    "webhooks in Slack's format": 'webhooks WHERE format <> 0',
    'Authorization headers of webhooks': 'webhooks WHERE authorization IS NOT NULL',
    'webhooks with missed or resent events':
      'webhooks WHERE first_missed IS NOT NULL OR resends > 0',
  },
  copies: 1,
}
