// Schema 13, creators: who made an allocation, a number or a network, and which narrowed token made an import or a
// webhook. What is there already is nobody's.
export const creators0013 = `
ALTER TABLE claims ADD COLUMN creator_id INTEGER;
ALTER TABLE past_allocations ADD COLUMN creator_id INTEGER;
ALTER TABLE number_claims ADD COLUMN creator_id INTEGER;
ALTER TABLE past_numbers ADD COLUMN creator_id INTEGER;
ALTER TABLE networks ADD COLUMN creator_id INTEGER;

ALTER TABLE imports ADD COLUMN narrowing_scopes TEXT;
ALTER TABLE imports ADD COLUMN narrowing_level INTEGER;
ALTER TABLE imports ADD COLUMN api_token_id INTEGER;

ALTER TABLE webhooks ADD COLUMN narrowing_scopes TEXT;
ALTER TABLE webhooks ADD COLUMN narrowing_level INTEGER;
ALTER TABLE webhooks ADD COLUMN api_token_id INTEGER;
`
