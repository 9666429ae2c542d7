/** The attributes of a batch or message: compression by name, the rest bit by bit. */
import { compressionsFor } from '../../../codec/index.ts'
import { useEditorHost } from './editor-host.ts'
import { BitSwitches } from './bit-switches.tsx'
import { Choice } from './choice.tsx'

interface BitsEditorProps {
  readonly path: string
  readonly label: string
  readonly value: number
  /** Whether they are those of a message, which has fewer. */
  readonly ofMessage: boolean
}

const BITS = [
  { bit: 3, name: 'append time', about: 'LogAppendTime: the broker sets the timestamps, not the producer' },
  { bit: 4, name: 'transactional', about: 'The batch belongs to a transaction' },
  { bit: 5, name: 'control', about: 'The batch holds transaction markers, not data' },
  {
    bit: 6,
    name: 'delete horizon',
    about: 'The base timestamp is the time after which compaction may remove tombstones',
  },
]

/** One choice, and one switch a bit; the other bits stay as they are. Choosing a compression compresses the records again. */
export function BitsEditor({ path, label, value, ofMessage }: BitsEditorProps) {
  const host = useEditorHost()
  return (
    <span className="editor is-wide">
      <Choice
        path={path}
        label="Compression"
        value={value & 7}
        options={compressionsFor(ofMessage ? 1 : 2).map(({ id, name }) => ({ value: id, label: name }))}
        onChoose={(codec) => void host.set(path, (value & ~7) | codec)}
      />
      <BitSwitches path={path} label={label} value={value} bits={ofMessage ? BITS.slice(0, 1) : BITS} />
    </span>
  )
}
