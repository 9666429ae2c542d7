import { expect, it } from 'vitest'
import { describeSocketError } from './remarks.ts'

it.each([
  // Java sends the first one also if it gets no certificate. The second name is that of newer versions of OpenSSL.
  'ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE',
  'ERR_SSL_SSL/TLS_ALERT_BAD_CERTIFICATE',
  'ERR_SSL_SSLV3_ALERT_CERTIFICATE_UNKNOWN',
  'ERR_SSL_TLSV1_ALERT_UNKNOWN_CA',
  'ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED',
])('%s speaks of the certificate of --cert only if there is one', (code) => {
  const error = Object.assign(new Error('alert'), { code })
  expect(describeSocketError(error, {})).toBe('it requires a client certificate; see --cert and --key')
  expect(describeSocketError(error, { cert: 'a' })).toBe('it does not accept the certificate of --cert')
})
