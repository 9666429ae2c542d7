/** The download of a lesson's recording. */
import { warn } from '../../ui/messages.ts'
import { saveBlob } from '../../ui/save-bytes.ts'

/** Chromium's own downloads bypass the service worker, and so fail offline. */
async function download(file: string): Promise<void> {
  const response = await fetch(`captures/${file}`).catch(() => undefined)
  if (response?.ok) saveBlob(await response.blob(), file)
  else warn(`${file} could not be loaded.`)
}

export function RecordingLink({ name }: { readonly name: string }) {
  const file = `${name}.pcap`
  return (
    <a
      translate="no"
      href={`captures/${file}`}
      download=""
      onClick={(event) => {
        event.preventDefault()
        void download(file)
      }}
    >
      {file}
    </a>
  )
}
