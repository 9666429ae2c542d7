/** The line below a comparison's counts that names the schema's other changes between its two versions. */
import { useMemo, useState } from 'react'
import { getApi, getMessage, type Pair } from '../../../codec/index.ts'
import { listChanges } from '../../text/version-changes.ts'
import type { ComparedVersions } from './comparison.ts'
import { findUnseenChanges } from './unseen-changes.ts'

interface SchemaLineProps extends ComparedVersions {
  readonly differences: readonly Pair[]
}

/** Give it a key for each side and pair of versions: it keeps the height of its first text, so that an edit moves no row. */
export function SchemaLine({ apiKey, side, a, b, differences }: SchemaLineProps) {
  const unseen = useMemo(
    () => findUnseenChanges(getMessage(getApi(apiKey)![side]), { a, b }, differences),
    [apiKey, side, a, b, differences],
  )
  const text =
    unseen.length === 0
      ? `The schema has no other change from v${a} to v${b}.`
      : `Changes from v${a} to v${b} that these frames do not show: ${listChanges(unseen, Infinity).join('; ')}.`
  const [firstText] = useState(text)
  return (
    <div className="compare-schema" data-first={firstText} data-empty={unseen.length === 0 || undefined}>
      <p>{text}</p>
    </div>
  )
}
