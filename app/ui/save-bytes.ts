/** Saves bytes as a downloaded file. */
import { say } from './messages.ts'

export const save = (bytes: Uint8Array, name: string): void =>
  saveBlob(new Blob([new Uint8Array(bytes)], { type: 'application/octet-stream' }), name)

export function saveBlob(blob: Blob, name: string): void {
  const url = URL.createObjectURL(blob)
  const link = document.createElement('a')
  link.href = url
  link.download = name
  link.click()
  // Revoke the URL later, because the browser may still be reading the blob.
  setTimeout(() => URL.revokeObjectURL(url), 60_000)
  say(`${name} is saved`)
}
