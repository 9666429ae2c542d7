/** The panel "About": loaded when somebody first asks for it. */
import { useEffect, useEffectEvent } from 'react'
import { encodingRules, getMessage, headerReason, rulesParagraph, SIDES, type ApiInfo } from '../../../codec/index.ts'
import { useWords } from '../../text/use-words.ts'
import { IconButton } from '../../ui/button.tsx'
import { useFocusAfter } from '../../ui/use-focus-after.ts'
import { changeWords } from './change-words.ts'
import { useEdited, useExchangeState, useVersion } from './exchange.ts'
import { Facts } from './facts.tsx'
import { FieldMatrix } from './field-matrix.tsx'
import { SIDE_WORDS } from './pane.tsx'
import { Reference, Terms } from './reference.tsx'

interface AboutPanelProps {
  readonly api: ApiInfo
  readonly onClose: () => void
}

/** The shown version first, then what holds for all. */
export function AboutPanel({ api, onClose }: AboutPanelProps) {
  const words = useWords()
  const version = useVersion()
  const changes = changeWords(api, version).join('. ') || 'Same wire format'
  useFocusAfter('[aria-controls=about]')
  const close = useEffectEvent(onClose)
  useEffect(() => {
    const onKey = ({ key, defaultPrevented }: KeyboardEvent): void => {
      if (key === 'Escape' && !defaultPrevented) close()
    }
    document.addEventListener('keydown', onKey)
    return () => document.removeEventListener('keydown', onKey)
  }, [])
  return (
    <section className="reference" aria-label={`About ${api.name}`}>
      <IconButton icon="close" label="Close" onClick={onClose} />
      <Facts api={api} />
      <Reference api={api} words={words}>
        <h2>How v{version} is encoded</h2>
        <p>{rulesParagraph(getMessage(api.request), version)}</p>
        <Terms
          terms={[
            ...SIDES.map((side) => [
              `${SIDE_WORDS[side]} header`,
              headerReason({ side, apiKey: api.apiKey, version })?.text,
            ]),
            ...(version > api.versions.lo ? [[`v${version - 1} to v${version}`, `${changes}.`]] : []),
            ['Values', <ValueWords key="values" api={api} />],
          ]}
        />
        <h2>Fields by version</h2>
        <p className="reference-since">● sent, C with a compact length, T as a tagged field</p>
        {SIDES.map((side) => (
          <FieldMatrix key={side} schema={getMessage(api[side])} current={version} />
        ))}
      </Reference>
    </section>
  )
}
/** What the bytes on the page hold. */
function ValueWords({ api }: { readonly api: ApiInfo }) {
  const version = useVersion()
  const request = useEdited('request')
  const response = useEdited('response')
  const filling = useExchangeState((state) => state.filling)
  const other = filling === 'example' ? 'that of the example' : 'the smallest legal one'
  if (request && response) return 'Request and response have your own values.'
  if (request) return `The request has your own values; the response is ${other}.`
  if (response) return `The response has your own values; the request is ${other}.`
  if (filling === 'example')
    return 'Both sides show an example: typical traffic between a small shop’s client and its cluster.'
  const records = SIDES.some((side) => encodingRules(getMessage(api[side]), version).records)
  const batch = records ? ', and an empty batch for records' : ''
  return `Both sides show the smallest legal message: zeros, empty strings, one element in every array${batch}.`
}
