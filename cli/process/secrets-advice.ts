/** Follows the note that an output has masked a record. */
export const SECRETS_ADVICE = 'Add --show-secrets for the real bytes.'
