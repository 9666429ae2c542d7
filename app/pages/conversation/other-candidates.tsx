/** Notes beside a diagnosis: other ways to decode the bytes, and the records that a request log omitted. */
import { useState } from 'react'
import { bareSpec, groupCandidates, specLabel, type Candidate, UNRECOGNISED_FORMAT } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { selectionStore } from '../../document/selection.ts'
import { useDocument, useShownBytes, useShownLayout } from '../../document/shown-bytes.ts'
import { Button } from '../../ui/button.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { asPartOfSentence } from '../../viewer/diagnosis/verdict.ts'
import type { FoundFrame } from '../../workers/paste-types.ts'

const FIRST_LISTED_COUNT = 4

/** Lists the records fields that a request log omitted, each as a button that selects it. */
export function OmittedRecords({ paths }: { readonly paths: readonly string[] }) {
  const { document } = useShownBytes()
  const layout = useShownLayout()
  return (
    <div className="omitted-records" role="note" aria-label="Left out">
      <p>The log omits these records, so each is shown as an empty batch.</p>
      <ul>
        {paths.map((path) => (
          <li key={path}>
            <button
              type="button"
              className="diagnosis-location"
              translate="no"
              disabled={layout.row(path) < 0}
              onClick={() => selectionStore.getState().select(document.id, path, 'inspector')}
            >
              {path}
            </button>
          </li>
        ))}
      </ul>
    </div>
  )
}

/** The heading for the list of alternatives. It says that they fit only if one decodes without errors. */
function headingOf(sure: boolean, others: readonly Candidate[]): string {
  if (!others.some(({ clean }) => clean)) return 'Other ways to decode it'
  return sure ? 'It could also be' : 'The bytes are ambiguous, and can also be decoded in these ways'
}

/** Lists the other specs that could decode the frame, best first, with one entry for all versions of an API. */
export function OtherCandidates({ frame, document }: { readonly frame: FoundFrame; readonly document: ByteDocument }) {
  const now = useDocument(document, ({ spec }) => specLabel(spec))
  const format = useDocument(document, ({ spec }) => spec.format)
  // A rival can be the same message, with or without a size.
  const hasRival = frame.candidates.some(({ isRival }) => isRival)
  const same = ({ spec }: Candidate): boolean => specLabel(spec) === now && (!hasRival || spec.format === format)
  // Nearly any bytes are some format with errors.
  const mayHaveErrors = frame.spec.format !== UNRECOGNISED_FORMAT
  const others = frame.candidates.filter((one) => !same(one) && !one.isAbsurd && (one.clean || mayHaveErrors))
  const groups = groupCandidates(others)
  const [showsAll, setShowsAll] = useState(false)
  if (others.length === 0) return null
  return (
    <section className="other-candidates" aria-label="Alternatives">
      <p>{headingOf(frame.sure || frame.openVersions !== undefined, others)}</p>
      <ol>
        {groups.slice(0, showsAll ? undefined : FIRST_LISTED_COUNT).map(({ best: { spec, clean }, all, versions }) => (
          <li key={`${specLabel(spec)} ${spec.format}`}>
            <Button variant="line" onClick={() => document.amend({ spec: bareSpec(spec) })}>
              <Phrase as="span">
                Decode as <bdi translate="no">{asPartOfSentence(specLabel(spec))}</bdi>
                {spec.format === 'body' && ', body only'}
                {spec.format === 'header+body' && ', without its size'}
              </Phrase>
            </Button>
            {!clean && <small>has errors</small>}
            {clean && all.length > 1 && versions !== '' && <small>{`fits ${versions}`}</small>}
          </li>
        ))}
      </ol>
      {groups.length > FIRST_LISTED_COUNT && !showsAll && (
        <Button onClick={() => setShowsAll(true)}>{`Show ${groups.length - FIRST_LISTED_COUNT} more`}</Button>
      )}
    </section>
  )
}
