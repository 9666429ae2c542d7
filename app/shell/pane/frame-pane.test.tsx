import { renderToString } from 'react-dom/server'
import { describe, expect, it } from 'vitest'
import { getApi, listApis, smallestFrame } from '../../../codec/index.ts'
import { createByteDocument } from '../../document/byte-document.ts'
import { useVerdicts } from '../../viewer/diagnosis/use-verdicts.ts'
import { FramePane } from './frame-pane.tsx'
import { PaneView } from './pane-view.ts'

function htmlOf(name: string, side: 'request' | 'response'): string {
  const api = getApi(name)!
  const version = api.versions.hi
  const spec = { format: 'size+header+body', side, apiKey: api.apiKey, version } as const
  const document = createByteDocument({ id: side, bytes: smallestFrame(api, side, version), spec })
  const frames = [{ shown: { document, title: side }, name: side }]
  const view = new PaneView([document])
  const Pane = () => <FramePane frames={useVerdicts(frames)} view={view} />
  return renderToString(<Pane />)
}

describe('the first HTML of a frame pane', () => {
  it('has all bytes and rows, and nothing that was measured, for APIs of every kind', () => {
    for (const { name } of listApis().filter((_, i) => i % 8 === 0))
      for (const side of ['request', 'response'] as const) {
        const html = htmlOf(name, side)
        expect(html, name).not.toContain('style=')
        expect(html).toContain('role="grid"')
        expect(html.match(/class="run /g)?.length, name).toBeGreaterThan(2)
        expect(html.match(/role="treeitem"/g)?.length, name).toBeGreaterThan(4)
      }
  })
})
