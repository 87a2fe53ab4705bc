// Schema 18: a webhook's format (0 JSON, 1 Slack) and encrypted credentials, and what resending missed events needs.

export const webhooks0018 = `
ALTER TABLE webhooks ADD COLUMN format INTEGER NOT NULL DEFAULT 0;
ALTER TABLE webhooks ADD COLUMN secret_url TEXT;
ALTER TABLE webhooks ADD COLUMN authorization TEXT;
ALTER TABLE webhooks ADD COLUMN has_authorization INTEGER NOT NULL DEFAULT 0;
ALTER TABLE webhooks ADD COLUMN first_missed INTEGER;
ALTER TABLE webhooks ADD COLUMN resends INTEGER NOT NULL DEFAULT 0;
`
