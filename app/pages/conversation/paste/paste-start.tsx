/** The paste page while it is empty: what stands above, inside and below the text box. */
import { Suspense } from 'react'
import samples from 'virtual:thumbnails/samples'
import { captureHref } from '../../../features/conversation/samples.ts'
import { acceptAndShow } from '../../../features/paste/paste-and-drop.ts'
import { usePaste } from '../../../features/paste/paste.ts'
import { FINDING_SAMPLE, PASTE_SAMPLES, type PasteSample } from '../../../features/paste/sample-texts.ts'
import { loadSample } from '../../../features/paste/samples.ts'
import { useIsHydrated } from '../../../ui/use-is-hydrated.ts'
import { RecentDocuments } from '../lazy-parts.ts'
import type { Thumbnails } from '../../../features/thumbnail/drawing.ts'
import { Thumbnail } from '../../../features/thumbnail/thumbnail.tsx'
import { COMPARE_HREF } from '../../../routing/router.ts'
import { FileButton } from '../../../ui/file-button.tsx'
import { Phrase } from '../../../ui/phrase.tsx'
import { replaceByFiles } from './insert-text.ts'
import '../../../features/recent/recent-documents.css'
import './paste-start.css'

const THUMBNAILS = samples as Thumbnails

const INPUTS = {
  Bytes: 'hex, base64, xxd, tcpdump -X, or a literal from source code',
  Errors: 'one error message, or the log of a client or broker',
  Records: 'the output of kcat, a console consumer or the REST proxy',
  Files: 'pcap and pcapng captures, log segments, TLS key logs, Avro and Protobuf schemas',
}

export function Introduction() {
  return (
    <header>
      <h1 tabIndex={-1}>Decode Kafka bytes</h1>
      <p className="paste-lead">
        See which field each byte belongs to. If a request or response is broken, Wirescope shows the cause and a fix.
      </p>
    </header>
  )
}

/** The list of inputs, which lies over the empty box as its placeholder, and the box's last line. */
export function BoxFoot() {
  const paste = usePaste()
  return (
    <>
      <dl className="paste-inputs">
        {Object.entries(INPUTS).map(([kind, examples]) => (
          <div key={kind}>
            <dt>{kind}</dt>
            <dd>{examples}</dd>
          </div>
        ))}
      </dl>
      <div className="paste-foot">
        <FileButton variant="line" label="A file with bytes" onFiles={(files) => void replaceByFiles(paste, files)}>
          Choose files
        </FileButton>
        <span className="paste-drop">
          Nothing is uploaded. This browser keeps pastes for up to 30 days, and edits until you remove them.
        </span>
        <a href="manual/get-the-bytes/">How to get the bytes</a>
      </div>
    </>
  )
}

/** A sample is a new paste, so that Back returns to the others. */
const showSample = (sample: PasteSample): Promise<void> => loadSample(sample).then(acceptAndShow)

export function StartingPoints() {
  const isHydrated = useIsHydrated()
  return (
    <>
      <section className="paste-samples" aria-labelledby="paste-samples">
        <h2 id="paste-samples">Or try a sample</h2>
        <ul>
          {PASTE_SAMPLES.map((sample) => (
            <SampleCard key={sample.title} sample={sample} />
          ))}
          <li>
            <Thumbnail drawings={THUMBNAILS[FINDING_SAMPLE]} />
            <a href={captureHref(FINDING_SAMPLE)}>A capture</a>
            <p>A broker goes down.</p>
          </li>
        </ul>
      </section>
      <Suspense>{isHydrated && <RecentDocuments />}</Suspense>
      <p className="paste-links">
        <a href="manual/input-formats/">All input formats</a>
        <a href={COMPARE_HREF}>Compare two frames</a>
      </p>
    </>
  )
}

function SampleCard({ sample }: { readonly sample: PasteSample }) {
  const { title, about, related } = sample
  return (
    <li>
      <Thumbnail drawings={THUMBNAILS[title]} />
      <button type="button" onClick={() => void showSample(sample)}>
        {title}
      </button>
      <p>
        <Phrase>{about}</Phrase>
        {related && (
          <>
            <Phrase>{' Or try '}</Phrase>
            <button type="button" title={related.about} onClick={() => void showSample(related)}>
              {related.title.toLowerCase()}
            </button>
            <Phrase>.</Phrase>
          </>
        )}
      </p>
    </li>
  )
}
