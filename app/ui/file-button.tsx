/** A button that lets the user choose files. */
import { useRef, type ReactNode } from 'react'
import { Button } from './button.tsx'

interface FileButtonProps {
  readonly variant: 'quiet' | 'line' | 'solid'
  /** Names the field for screen readers. */
  readonly label: string
  readonly isFolder?: boolean
  /** Called with at least one file. */
  readonly onFiles: (files: readonly File[]) => void
  readonly children: ReactNode
}

export function FileButton({ variant, label, isFolder = false, onFiles, children }: FileButtonProps) {
  const field = useRef<HTMLInputElement>(null)
  return (
    <>
      <Button variant={variant} onClick={() => field.current?.click()}>
        {children}
      </Button>
      <input
        ref={field}
        type="file"
        multiple
        {...(isFolder && { webkitdirectory: '' })}
        hidden
        tabIndex={-1}
        aria-label={label}
        onChange={(event) => {
          const chosen = [...(event.target.files ?? [])]
          // As in a dropped folder. macOS can put a hidden `._a.avsc` beside each `a.avsc`.
          const files = isFolder ? chosen.filter(({ name }) => !name.startsWith('.')) : chosen
          // Clear the input, so that choosing the same file again fires `change`.
          event.target.value = ''
          if (files.length > 0) onFiles(files)
        }}
      />
    </>
  )
}
