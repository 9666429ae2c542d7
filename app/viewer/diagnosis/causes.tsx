/** The causes of a malformed frame, each with its part of the fix. Selecting one selects its bytes. */
import { hexDigits, hexText } from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { type Mistake, type ShownBytes, useDocument } from '../../document/shown-bytes.ts'
import { KipText } from '../../text/kip-text.tsx'
import { Icon } from '../../ui/icons.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { titleOfCause } from './mistakes.ts'

export function Causes({ shown, mistakes }: { readonly shown: ShownBytes; readonly mistakes: readonly Mistake[] }) {
  const { document } = shown
  const bytes = useDocument(document, (state) => state.bytes)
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
            <Change {...mistake} bytes={bytes} />
          </li>
        )
      })}
    </ol>
  )
}

function Change({ range, replacement, bytes }: Mistake & { readonly bytes: Uint8Array }) {
  if (!range || !replacement) return null
  const old = bytes.subarray(range.start, range.end)
  const verb = old.length === 0 ? 'Insert' : replacement.length === 0 ? 'Remove' : 'Write'
  return (
    <div className="cause-change">
      <Phrase as="p">
        {verb} at <code>0x{hexDigits(range.start)}</code>
      </Phrase>
      <Phrase as="p">
        {old.length === 0 ? 'nothing' : <del translate="no">{hexText(old)}</del>} →{' '}
        {replacement.length === 0 ? 'nothing' : <ins translate="no">{hexText(replacement)}</ins>}
      </Phrase>
    </div>
  )
}
