/** A program of examples/, folded, to read and to download. */
import type { ReactNode } from 'react'
import { utf8Encode } from '../../../codec/index.ts'
import { Button } from '../../ui/button.tsx'
import { save } from '../../ui/save-bytes.ts'
import './example-program.css'

interface ExampleProgramProps {
  readonly name: string
  readonly about: string
  readonly source: string
  /** Shown above the source. */
  readonly children?: ReactNode
}

export const ExampleProgram = ({ name, about, source, children }: ExampleProgramProps) => (
  <details className="program">
    <summary>
      <code>{name}</code>: {about}
    </summary>
    {children}
    <Button variant="line" onClick={() => save(utf8Encode(source), name)}>{`Download ${name}`}</Button>
    <pre tabIndex={0}>
      <code>{source}</code>
    </pre>
  </details>
)
