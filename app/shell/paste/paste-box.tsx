/** The box for bytes on pages other than the paste page. It leads there as soon as frames are pasted into it. */
import { type ComponentProps, type KeyboardEvent, useLayoutEffect, useRef } from 'react'
import { formatNumber, looksLikeSchema, visibleText } from '../../../codec/index.ts'
import { navigate, PASTE_HREF } from '../router.ts'
import { Button } from '../../ui/button.tsx'
import { FileButton } from '../../ui/file-button.tsx'
import { pasteStore, usePaste } from './paste-store.ts'
import { FrameNames, InputNotes, InputSummary } from './recognised.tsx'
import { PASTE_SAMPLES } from './samples.ts'
import { PASTE_FIELD, showPasteBox } from './show-paste-box.ts'
import { take } from './take.ts'
import './paste-box.css'

const HINT =
  'Paste bytes in any form: hex, xxd, hexdump -C, tcpdump -X, strace, base64, a byte literal, a Wireshark copy, a client or broker log'

/** The text box of the paste store; only one may be in the page at a time. */
export function PasteField(props: ComponentProps<'textarea'>) {
  const text = usePaste((state) => state.text)
  const file = usePaste((state) => state.file)
  const setText = usePaste((state) => state.setText)
  const area = useRef<HTMLTextAreaElement>(null)
  const replacesAll = useRef(false)
  useLayoutEffect(() => {
    // What was typed before the page was hydrated.
    if (area.current?.value && pasteStore.getState().text === '') setText(area.current.value)
  }, [setText])
  return (
    <textarea
      ref={area}
      id={PASTE_FIELD}
      aria-label="Bytes in any form"
      aria-describedby="paste-found"
      placeholder={file ? `${visibleText(file.name)}: binary data, ${formatNumber(file.size)} bytes` : HINT}
      spellCheck={false}
      autoComplete="off"
      autoCapitalize="off"
      value={text}
      onBeforeInput={({ currentTarget: box }) =>
        (replacesAll.current = box.selectionEnd - box.selectionStart === text.length)
      }
      onChange={({ target }) => {
        setText(target.value, replacesAll.current)
        replacesAll.current = false
      }}
      onPasteCapture={(event) => {
        const pasted = event.clipboardData.getData('text/plain')
        if (!looksLikeSchema(pasted)) return
        event.preventDefault()
        event.stopPropagation()
        void take(pasted)
      }}
      {...props}
    />
  )
}

interface PasteBoxProps {
  /** Called when the frames are about to be shown. */
  readonly onRead?: () => void
  readonly autoFocus?: boolean
}

export function PasteBox({ onRead, autoFocus = false }: PasteBoxProps) {
  const hasInput = usePaste(({ text, file }) => text.trim() !== '' || file !== null)
  const setText = usePaste((state) => state.setText)
  const box = useRef<HTMLDivElement>(null)
  const taking = useRef<Promise<unknown>>(null)

  const decode = async (): Promise<void> => {
    await taking.current
    const hasFrames = await pasteStore.getState().settled()
    // The user may have left meanwhile.
    if (!box.current) return
    if (!hasFrames) {
      showPasteBox()
      return
    }
    onRead?.()
    navigate(PASTE_HREF)
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    void decode()
  }
  const replaceText = (text: string): void => {
    setText(text, true)
    void decode()
  }
  return (
    <div ref={box} className="paste-box">
      <div className="paste-frame">
        <PasteField
          autoFocus={autoFocus}
          onKeyDown={onKeyDown}
          onInput={({ nativeEvent }) => nativeEvent.inputType === 'insertFromPaste' && void decode()}
        />
        <div className="paste-foot">
          <span className="paste-drop">
            <b>or drop a file here</b> Nothing leaves this page.
          </span>
          {hasInput && <Button onClick={() => replaceText('')}>Clear</Button>}
          <FileButton
            look="line"
            label="A file with bytes"
            onFiles={(files) => {
              taking.current = take(files).then((isHere) => isHere && showPasteBox())
            }}
          >
            Choose a file
          </FileButton>
          <Button look="solid" aria-keyshortcuts="Control+Enter" onClick={() => void decode()}>
            Decode
          </Button>
        </div>
      </div>
      <div id="paste-found" className="paste-found" aria-live="polite">
        {hasInput && (
          <>
            <InputSummary />
            <FrameNames />
            <InputNotes />
          </>
        )}
      </div>
      {!hasInput && (
        <p className="paste-line paste-try">
          Try a sample:
          {PASTE_SAMPLES.map(({ title, text }) => (
            <button key={title} type="button" onClick={() => replaceText(text)}>
              {title}
            </button>
          ))}
        </p>
      )}
    </div>
  )
}
