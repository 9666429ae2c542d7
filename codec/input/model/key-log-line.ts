/** Recognises a TLS key log. The page needs this without the other text readers. */

/** A label, the client random and a secret, as in the file that SSLKEYLOGFILE names; or a session ID and its master secret. */
export const KEY_LOG_LINE =
  /^[ \t]{0,20}(CLIENT_RANDOM|(?:CLIENT|SERVER|EARLY|EXPORTER|ECH)_[A-Z_]{0,30}SECRET(?:_\d+)?|RSA)[ \t]+(?:Session-ID:)?[\da-fA-F]{16,64}[ \t]+(?:Master-Key:)?[\da-fA-F]{64}/m

/** Python and NSS write this comment when they create the file, before any secret. */
const KEY_LOG_TITLE = /^\s*# (?:SSL\/)?TLS secrets log file/

export const isKeyLog = (head: string): boolean => KEY_LOG_TITLE.test(head) || KEY_LOG_LINE.test(head)
