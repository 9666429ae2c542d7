/** What came out of the compressed rows of a document, each with a grid and a tree of its own. */
import { useEffect, useEffectEvent, useRef } from 'react'
import { isCodec, type Layout } from '../../codec/index.ts'
import type { OpenedRow } from '../document/opened-rows.ts'
import { selectionStore } from '../document/selection.ts'
import { ShownBytesProvider, shownId, useDocument, useShownBytes } from '../document/shown-bytes.ts'
import { Button, IconButton } from '../ui/button.tsx'
import { Menu } from '../ui/menu.tsx'
import { CopyMenu } from './copy/copy-menu.tsx'
import { BytesAndTree } from './bytes-and-tree.tsx'
import { ProblemList } from './problem-list.tsx'
import './opened-rows.css'

/** The most bytes that a reader may ask for where the codec's own limit is not enough. */
const MORE = 256 << 20

/** All that is open of the document around, in the order in which it was opened. */
export function OpenedRows() {
  const shown = useShownBytes()
  const opened = useDocument(shown.document, (state) => state.opened)
  return opened.map((row) => (
    <ShownBytesProvider key={row.path} value={{ ...shown, row: row.path, cause: undefined }}>
      <OpenedRowPanel {...row} />
    </ShownBytesProvider>
  ))
}

/** Heading with sizes and ratio, problems, grid and tree. */
function OpenedRowPanel({ path, layout, opening, failed, limit }: OpenedRow) {
  const shown = useShownBytes()
  const { document } = shown
  const head = useRef<HTMLDivElement>(null)
  const grid = useRef<HTMLDivElement>(null)
  const isThere = layout !== null
  const show = useEffectEvent(() => {
    const { selected } = selectionStore.getState()
    // A row selected inside, as by a link, brings itself into view.
    if (selected?.document === document.id && layout !== null && layout.row(selected.path) > 0) return
    const still = matchMedia('(prefers-reduced-motion: reduce)').matches
    head.current?.scrollIntoView({ block: isThere ? 'start' : 'nearest', behavior: still ? 'instant' : 'smooth' })
  })
  useEffect(() => {
    if (!isThere) show()
    else requestAnimationFrame(() => show())
  }, [isThere])
  const close = (): void => {
    document.close(path)
    selectionStore.getState().select(document.id, path, 'readout', true)
  }
  const id = `space-${shownId(shown)}`
  const isPacked = layout?.origin === undefined || typeOf(layout.origin) !== 'uncompressed'
  const canReadOn = limit === undefined && layout?.problems.some(({ code }) => code === 'stream-over-limit')
  return (
    <section className="space" aria-labelledby={id} data-space={path} aria-busy={opening}>
      <div ref={head} className="space-head">
        <h3 id={id}>{isPacked ? 'Decompressed' : 'Records'}</h3>
        <code title={path}>
          <bdi>{path.replace(/^body\./, '').replace(/\.(compressedRecords|value)$/, '')}</bdi>
        </code>
        {layout !== null && <Sizes layout={layout} />}
        {layout !== null && (
          <Menu label="Copy as" name={`Copy the ${isPacked ? 'decompressed bytes' : 'records'} as`} Open={CopyMenu} />
        )}
        <IconButton
          icon="close"
          label={isPacked ? 'Close the decompressed bytes' : 'Close the records'}
          onClick={close}
        />
      </div>
      {opening && layout === null && (
        <div className="space-wait" role="status">
          <progress aria-label="Decompressing" /> Decompressing
          <Button look="line" onClick={close}>
            Cancel
          </Button>
        </div>
      )}
      {failed !== null && (
        <p className="space-failed" role="alert">
          {failed}
        </p>
      )}
      {layout !== null && (
        <>
          {layout.problems.length > 0 && <ProblemList />}

          {canReadOn && (
            <Button look="line" onClick={() => void document.open(path, MORE)}>
              Read up to 256 MiB
            </Button>
          )}

          <BytesAndTree grid={grid} label={`${isPacked ? 'Decompressed bytes' : 'Bytes'} of ${path}`} />
        </>
      )}
    </section>
  )
}

/** The type of the row that was opened: the codec, or that it is not compressed. */
const typeOf = ({ layout, row }: NonNullable<Layout['origin']>): string => layout.shape(row).type

/** Codec, both sizes, and their ratio. */
function Sizes({ layout }: { readonly layout: Layout }) {
  const { origin } = layout
  if (!origin) return null
  const codec = typeOf(origin)
  const before = origin.layout.end(origin.row) - origin.layout.start(origin.row)
  const after = layout.bytes.length
  if (codec === 'uncompressed') return <span className="space-sizes">{after.toLocaleString('en')} bytes</span>
  return (
    <span className="space-sizes">
      {isCodec(codec) && `${codec}: `}
      <b>{before.toLocaleString('en')}</b> <span aria-label="become">→</span> <b>{after.toLocaleString('en')}</b> bytes
      {after > 0 && before > 0 && `, ${ratioWords(before, after)}`}
    </span>
  )
}

/** How much the compression saved, or cost. */
function ratioWords(before: number, after: number): string {
  const times = after >= before ? after / before : before / after
  const text = times >= 100 ? Math.round(times).toLocaleString('en') : times.toFixed(1)
  return after === before ? 'no smaller' : `${text} \u00d7 ${after > before ? 'smaller' : 'larger'}`
}
