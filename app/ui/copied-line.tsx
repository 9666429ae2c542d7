/** A command or a URL with a button that copies it. */
import { visibleText } from '../../codec/index.ts'
import { Button } from './button.tsx'
import { copyAndSay } from './copy-text.ts'
import './copied-line.css'

export function CopiedLine({ what, text }: { readonly what: string; readonly text: string }) {
  return (
    <div className="copied-line">
      <code>{visibleText(text)}</code>
      <Button variant="line" aria-label={`Copy ${what.toLowerCase()}`} onClick={() => void copyAndSay(what, text)}>
        Copy
      </Button>
    </div>
  )
}
