/** What the heads of lists have in common, whether they are about a file or about live traffic. */
import { visibleText } from '../../../../codec/index.ts'
import { Menu } from '../../../ui/menu.tsx'
import { ExportMenu } from './export-menu.tsx'
import { plural } from './row-words.ts'

export const SaveMenu = () => <Menu label="Save" name="Save exchanges" Open={ExportMenu} />

/** What could not be read. */
export function Remarks({ remarks, isOpen }: { readonly remarks: readonly string[]; readonly isOpen?: boolean }) {
  if (remarks.length === 0) return null
  if (remarks.length === 1) return <p className="list-note">{visibleText(remarks[0]!)}</p>
  return (
    <details className="list-note" open={isOpen}>
      {/* The last one counts all that was skipped. */}
      <summary>
        {visibleText(remarks.at(-1)!)} {plural(remarks.length - 1, 'more note')}
      </summary>
      <ul>
        {remarks.slice(0, -1).map((text) => (
          <li key={text}>{visibleText(text)}</li>
        ))}
      </ul>
    </details>
  )
}
