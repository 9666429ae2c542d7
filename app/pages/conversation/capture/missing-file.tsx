/** What an address with a capture shows where the file is not there: it stays on the machine of the person who opened it. */
import { visibleText } from '../../../../codec/index.ts'
import { currentUrl } from '../../../routing/browser-history.ts'
import { openFiles } from '../../../features/conversation/open-files.ts'
import { take } from '../../../features/paste/take.ts'
import { FileButton } from '../../../ui/file-button.tsx'

export function MissingFile() {
  const name = visibleText(new URLSearchParams(currentUrl().search).get('capture') ?? '')
  return (
    <main id="main" className="missing-file" tabIndex={-1} data-page="conversation">
      <h1 tabIndex={-1}>Open {name === '' ? 'a capture' : name} to continue</h1>
      <p>
        The URL has the filter and the selected exchange, but not the file: files stay on the machine where they are
        opened. Choose the file again, or drop it here.
      </p>
      <FileButton
        look="solid"
        label="The file of the conversation"
        onFiles={(files) => void take(files).then((isPaste) => isPaste && openFiles(files))}
      >
        Choose the file
      </FileButton>
    </main>
  )
}
