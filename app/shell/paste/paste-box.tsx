/** The one box for bytes in any form: text typed, pasted, dropped or from a file, and below it what was recognised. */
import { useLayoutEffect, useRef, type KeyboardEvent } from 'react'
import { visibleText } from '../../../codec/index.ts'
import { navigate, PASTE_HREF } from '../router.ts'
import { Button } from '../../ui/button.tsx'
import { FileButton } from '../../ui/file-button.tsx'
import { pasteStore, usePaste } from './paste-store.ts'
import { Recognised } from './recognised.tsx'
import { PASTE_FIELD } from './show-paste-box.ts'
import { take, takeFrames } from './take.ts'
import './paste-box.css'

const HINT =
  'Paste bytes in any form: hex, hexdump -C, xxd, tcpdump -X, base64, a Go, Java, Python or C literal, a Wireshark copy, a line of a request log'

interface PasteBoxProps {
  /** Called when the frames are about to be shown. */
  readonly onRead?: () => void
  readonly autoFocus?: boolean
}

/** The box; only one may be in the page at a time. */
export function PasteBox({ onRead, autoFocus = false }: PasteBoxProps) {
  const text = usePaste((state) => state.text)
  const data = usePaste((state) => state.file)
  const setText = usePaste((state) => state.setText)
  const edited = usePaste((state) => (state.status === 'read' ? state.edited : null))
  const area = useRef<HTMLTextAreaElement>(null)
  useLayoutEffect(() => {
    const field = area.current
    // What was typed before the page took input.
    if (field && field.value !== pasteStore.getState().text) setText(field.value)
  }, [setText])
  const taking = useRef<Promise<unknown>>(null)

  const read = async (): Promise<void> => {
    await taking.current
    if (await pasteStore.getState().settled()) {
      onRead?.()
      navigate(PASTE_HREF)
    } else area.current?.focus()
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    void read()
  }
  const select = (start: number, end: number): void => {
    const box = area.current
    if (!box) return
    box.focus()
    box.setSelectionRange(start, end)
    const line = text.slice(0, start).split('\n').length - 1
    box.scrollTop = Math.max(0, line * 20 - box.clientHeight / 2)
  }
  return (
    <div className="paste-box">
      {edited && (
        <div className="paste-line paste-edited">
          This is what was pasted. You have edited its bytes since.
          <Button
            look="line"
            onClick={() => {
              takeFrames(edited())
              area.current?.focus()
            }}
          >
            Use the edited bytes
          </Button>
        </div>
      )}
      <div className="paste-frame">
        <textarea
          ref={area}
          id={PASTE_FIELD}
          aria-label="Bytes in any form"
          aria-describedby="paste-found"
          placeholder={data ? `${visibleText(data.name)}: binary data, ${data.size.toLocaleString('en')} bytes` : HINT}
          autoFocus={autoFocus}
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          value={text}
          onChange={(event) => setText(event.target.value)}
          onKeyDown={onKeyDown}
        />
        <div className="paste-foot">
          <span className="paste-drop">
            <b>or drop a file here</b> Nothing leaves this page.
          </span>
          {(text !== '' || data) && (
            <Button
              onClick={() => {
                setText('')
                area.current?.focus()
              }}
            >
              Clear
            </Button>
          )}
          <FileButton
            look="line"
            label="A file with bytes"
            onFiles={(files) => {
              taking.current = take(files).then((isHere) => isHere && area.current?.focus())
            }}
          >
            Choose a file
          </FileButton>
          <Button look="solid" aria-keyshortcuts="Control+Enter" onClick={() => void read()}>
            Read the bytes
          </Button>
        </div>
      </div>
      <div id="paste-found" className="paste-found" aria-live="polite">
        {(text.trim() !== '' || data) && <Recognised onPlace={select} />}
      </div>
    </div>
  )
}
