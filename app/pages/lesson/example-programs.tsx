/** The programs whose traffic the lesson shows, to read and to download. */
import { utf8Encode } from '../../../codec/index.ts'
import { Button } from '../../ui/button.tsx'
import { save } from '../../ui/save-bytes.ts'

const SOURCES = import.meta.glob<string>('../../../examples/*.mjs', { query: '?raw', import: 'default', eager: true })
const PROGRAMS = {
  'write.mjs': 'the producer',
  'read.mjs': 'the consumer',
  'find-topic.mjs': 'finds the leader',
  'connection.mjs': 'sends requests and reads responses',
}

export function ExamplePrograms() {
  return Object.entries(PROGRAMS).map(([name, role]) => {
    const source = SOURCES[`../../../examples/${name}`]!
    return (
      <details key={name} className="program">
        <summary>
          <code>{name}</code>: {role}
        </summary>
        <Button look="line" onClick={() => save(utf8Encode(source), name)}>
          Download {name}
        </Button>
        <pre tabIndex={0}>
          <code>{source}</code>
        </pre>
      </details>
    )
  })
}
