/** happy-dom would follow the link of a download, and so leave the site for all later tests. */
import { onTestFinished, vi } from 'vitest'

/** The names of the files that are saved from now until the end of the test. */
export function watchDownloads(): string[] {
  const names: string[] = []
  const click = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(function (this: HTMLAnchorElement) {
    names.push(this.download)
  })
  onTestFinished(() => click.mockRestore())
  return names
}
