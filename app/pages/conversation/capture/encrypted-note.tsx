/** Offers to decrypt the connections that lack a key. */
import { take } from '../../../features/paste/take.ts'
import { FileButton } from '../../../ui/file-button.tsx'
import { warn } from '../../../ui/messages.ts'
import { formatCount } from '../../../../codec/index.ts'

const refuse = (): void =>
  warn('This is not a TLS key log: it has no line such as CLIENT_RANDOM or CLIENT_TRAFFIC_SECRET_0.')

export function EncryptedNote({ count }: { readonly count: number }) {
  return (
    <p className="encrypted-note">
      <span>
        No key for {formatCount(count, 'TLS connection')}. Drop a key log (SSLKEYLOGFILE) here to decrypt. Keys stay in
        this tab and are never stored.
      </span>
      <FileButton
        look="line"
        label="TLS key log"
        onFiles={(files) => void take(files, refuse, { setText: refuse, setFile: refuse })}
      >
        Add key log
      </FileButton>
    </p>
  )
}
