/** The causes of a malformed frame, each with its part of the fix. Selecting one selects its bytes. */
import type { Diagnostic } from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import type { ShownBytes } from '../../document/shown-bytes.ts'
import { titleOfCause } from '../../text/hedged-cause.ts'
import { KipText } from '../../text/kip-text.tsx'
import { Icon } from '../../ui/icons.tsx'
import { Phrase } from '../../ui/phrase.tsx'

export function Causes({ shown, mistakes }: { readonly shown: ShownBytes; readonly mistakes: readonly Diagnostic[] }) {
  const { document } = shown
  return (
    <ol className="causes">
      {mistakes.map((mistake) => {
        const { number, text, remedy, path } = mistake
        return (
          <li key={number ?? 0}>
            {number === undefined ? (
              <Icon name={shown.mistakes ? 'error' : 'warning'} size={18} />
            ) : (
              <span className="mistake-number">{number}</span>
            )}
            <div className="cause-text">
              <h3>
                <button type="button" onClick={() => selectionStore.getState().select(document.id, path, 'inspector')}>
                  {titleOfCause(mistake)}
                </button>
              </h3>
              <Phrase as="p">
                <KipText text={text} /> {remedy && <span className="cause-remedy">{remedy}</span>}
              </Phrase>
            </div>
          </li>
        )
      })}
    </ol>
  )
}
