/** The part of the schema dialog that lists the user's schemas of requests and responses. */
import { useRef } from 'react'
import { useStore } from 'zustand'
import { formatSchemaProblem, type SchemaFile, visibleText } from '../../../codec/index.ts'
import { apiHref } from '../../routing/router.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { reportStore } from './accept-messages.ts'
import { keepFilesOf, removeMessageFiles, switchOn } from './message-commands.ts'
import { isSameFile, type StoredFile } from './message-layers.ts'
import { messageSchemas } from './message-library.ts'

export function MessageFiles({ onLeave }: { readonly onLeave: () => void }) {
  const { compiler, compiled, stored, ofCli, kept } = useStore(messageSchemas)
  const report = useStore(reportStore)
  const title = useRef<HTMLHeadingElement>(null)
  const ofDocument = kept.filter((file) => !stored.some((other) => !other.isOff && isSameFile(file, other)))
  const files: (StoredFile & { readonly origin?: string })[] = [
    ...ofDocument.map((file) => ({ ...file, origin: 'of this document' })),
    ...ofCli.map((file) => ({ ...file, origin: 'from the CLI' })),
    ...stored,
  ]
  const distinct = new Map(
    [...report.problems, ...(compiled?.problems ?? [])].map((problem) => [formatSchemaProblem(problem), problem]),
  )
  if (!compiler || (files.length + distinct.size === 0 && report.text === '')) return null
  const remove = (removed: readonly SchemaFile[]): void => {
    title.current?.focus()
    reportStore.setState(reportStore.getInitialState())
    removeMessageFiles(removed)
  }
  const keep = (file: SchemaFile): void => {
    title.current?.focus()
    keepFilesOf(file)
  }
  return (
    <section>
      <header>
        <h3 ref={title} tabIndex={-1}>
          Requests and responses
        </h3>
        {stored.length > 1 && (
          <Button aria-label="Remove all requests and responses" onClick={() => remove([...stored, ...kept])}>
            Remove all
          </Button>
        )}
      </header>
      {report.text !== '' && <p role="status">{report.text}</p>}
      {compiler.limitProblems([...distinct.values()]).map((problem) => (
        <p key={formatSchemaProblem(problem)} className={problem.severity === 'error' ? 'is-error' : undefined}>
          {formatSchemaProblem(problem)}
        </p>
      ))}
      <ul className="schemas-messages">
        {files.map((file) => {
          const used = file.isOff ? undefined : compiled?.used.find(({ source }) => isSameFile(source, file))
          const name = visibleText(file.name)
          return (
            <li key={`${file.origin ?? ''} ${file.name}`}>
              <div>
                <code>{name}</code>
                {used ? (
                  <a
                    translate="no"
                    href={apiHref(used.api.name, `?v=${used.versions.at(-1)!}&values=example&side=${used.side}`)}
                    onClick={onLeave}
                  >
                    {compiler.describeUse(used)}
                  </a>
                ) : (
                  <span>not in use</span>
                )}
                {file.origin !== undefined && <span>{file.origin}</span>}
              </div>
              {used && kept.some((other) => isSameFile(file, other)) && file.origin !== undefined && (
                <Button aria-label={`Keep ${name}`} onClick={() => keep(file)}>
                  Keep
                </Button>
              )}
              {file.isOff && (
                <Button aria-label={`Use ${name}`} onClick={() => switchOn(file)}>
                  Use
                </Button>
              )}
              {!ofCli.some((other) => isSameFile(file, other)) && (
                <IconButton icon="close" label={`Remove ${name}`} onClick={() => remove([file])} />
              )}
            </li>
          )
        })}
      </ul>
    </section>
  )
}
