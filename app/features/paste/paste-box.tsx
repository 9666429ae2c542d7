/** The box for bytes on the front page. It hands over to the paste page as soon as it has any input. */
import { type ClipboardEvent, useLayoutEffect, useRef } from 'react'
import { looksLikeSchema } from '../../../codec/index.ts'
import { FileButton } from '../../ui/file-button.tsx'
import { loadPage } from '../../routing/router.ts'
import { openPaste } from './active-paste.ts'
import { PASTE_SAMPLES } from './sample-texts.ts'
import { loadSample } from './samples.ts'
import { PASTE_FIELD } from './show-paste-box.ts'
import { acceptAndShow } from './paste-and-drop.ts'
import { acceptSchema } from './accept-input.ts'
import './paste-box.css'

/**
 * The textarea's props, shared with the paste page. The id is unique because only one of the boxes is shown at a time.
 */
export const PASTE_FIELD_PROPS = {
  id: PASTE_FIELD,
  'aria-label': 'Bytes in any form',
  placeholder: 'Paste bytes, a log or an error message, or drop files here',
  spellCheck: false,
  autoComplete: 'off',
  autoCapitalize: 'off',
  onPasteCapture(event: ClipboardEvent): void {
    const pasted = event.clipboardData.getData('text/plain')
    if (!looksLikeSchema(pasted)) return
    event.preventDefault()
    event.stopPropagation()
    void acceptSchema(pasted)
  },
} as const

export function PasteBox() {
  const area = useRef<HTMLTextAreaElement>(null)
  // Hand over any text that was typed before the page was hydrated.
  useLayoutEffect(() => void handOver(area.current, true), [])
  return (
    <div className="paste-box">
      <div className="paste-frame">
        <textarea
          translate="no"
          {...PASTE_FIELD_PROPS}
          ref={area}
          aria-describedby="paste-hint"
          onInput={({ currentTarget, nativeEvent: { isComposing, data, inputType } }) => {
            if (!isComposing) void handOver(currentTarget, inputType === 'insertText' && data?.length === 1)
          }}
          onCompositionEnd={({ currentTarget }) => void handOver(currentTarget, true)}
        />
        <div className="paste-foot">
          <FileButton variant="line" label="A file with bytes" onFiles={(files) => void acceptAndShow(files)}>
            Choose files
          </FileButton>
          <span id="paste-hint" className="paste-drop">
            Nothing is uploaded.
          </span>
          <p className="paste-line paste-try">
            Try
            {PASTE_SAMPLES.map((sample) => (
              <button key={sample.title} type="button" onClick={() => void loadSample(sample).then(acceptAndShow)}>
                {sample.title.replace(/^An? /, (article) => article.toLowerCase())}
              </button>
            ))}
          </p>
        </div>
      </div>
    </div>
  )
}

/** Moves the box's text to the paste page. It loads that page's code first, so that no keystroke is lost in between. */
async function handOver(box: HTMLTextAreaElement | null, isTyping: boolean): Promise<void> {
  if (!box?.value.trim()) return
  await loadPage('paste')
  // The user may have left, or an earlier keystroke has handed over.
  if (!box.isConnected || !box.value.trim()) return
  const text = box.value
  box.value = ''
  openPaste(text, isTyping)
}
