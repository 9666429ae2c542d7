/** The TLS options of `tap`, `send` and `serve`. All functions throw UsageError. */
import { flagOption, textOption } from '../process/arguments.ts'
import { type Arguments, UsageError } from '../process/command.ts'
import { readSettingsFile } from '../input/open-file.ts'
import type { Io } from '../process/io.ts'
import type { TlsOptions } from './broker-link.ts'
import { node } from '../process/node-modules.ts'

export const TLS_OPTIONS = {
  tls: { type: 'boolean' },
  ca: { type: 'string' },
  cert: { type: 'string' },
  key: { type: 'string' },
  servername: { type: 'string' },
} as const

export const CERTIFICATE_HELP = [
  [
    '--ca, --cert, --key FILE',
    'for TLS, in PEM format: the CA certificate; the client certificate and its private key',
  ],
  ['--servername NAME', 'the host name or IP address that the certificates must have'],
] as const

/** Options with files in PEM format. */
const PEM_OPTIONS = ['ca', 'cert', 'key'] as const

/** Reads the TLS options and the PEM files that they name; undefined if none is given. */
export async function readTlsOptions(args: Arguments, io: Io): Promise<TlsOptions | undefined> {
  const servername = textOption(args, 'servername')
  let tls: TlsOptions = servername === undefined ? {} : { servername }
  for (const name of PEM_OPTIONS) {
    const file = textOption(args, name)
    if (file !== undefined) tls = { ...tls, [name]: (await readSettingsFile(file, io)) ?? '' }
  }
  return flagOption(args, 'tls') || Object.keys(tls).length > 0 ? tls : undefined
}

/**
 * Rejects unusable files before the first connection. `sourceOf` names the option or property that a part came from.
 */
export function checkTlsFiles(
  tls: TlsOptions,
  sourceOf = (part: (typeof PEM_OPTIONS)[number]): string => `--${part}`,
): void {
  const { cert, key } = tls
  if ((cert === undefined) !== (key === undefined))
    throw new UsageError(`${sourceOf('cert')} and ${sourceOf('key')} must be given together`)
  for (const name of PEM_OPTIONS)
    try {
      if (tls[name] === undefined) continue
      if (name === 'key') node.crypto.createPrivateKey(tls[name])
      else new node.crypto.X509Certificate(tls[name])
    } catch {
      const content = name === 'key' ? 'unencrypted private key' : 'certificate'
      throw new UsageError(`the file of ${sourceOf(name)} has no ${content} in PEM format. ${explainConversion(name)}`)
    }
  if (
    cert !== undefined &&
    key !== undefined &&
    !new node.crypto.X509Certificate(cert).checkPrivateKey(node.crypto.createPrivateKey(key))
  )
    throw new UsageError(`the key of ${sourceOf('key')} does not match the certificate of ${sourceOf('cert')}`)
}

export const explainConversion = (part: (typeof PEM_OPTIONS)[number]): string =>
  part === 'ca'
    ? `Convert a JKS or PKCS12 truststore, then pass --ca ca.pem:
  keytool -list -rfc -keystore TRUSTSTORE > ca.pem
Or a DER certificate:
  openssl x509 -inform der -in CERTIFICATE -out ca.pem`
    : `Convert a JKS or PKCS12 keystore, then pass --cert client.pem --key client.pem:
  keytool -importkeystore -srckeystore KEYSTORE -destkeystore client.p12 -deststoretype PKCS12
  openssl pkcs12 -in client.p12 -nodes -out client.pem`
