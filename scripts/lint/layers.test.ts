/** Tests which imports the layers allow. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { listFolder } from '../../cli/process/folders.ts'
import { CLI_LAYERS, CODEC_LAYERS, importObjection } from './layers.mjs'

describe('importObjection', () => {
  it.each([
    ['codec/bytes/reader.ts', '../schema/types.ts'],
    ['codec/layout/tape.ts', '../message/decode.ts'],
    ['codec/message/decode.ts', '../records/decode-batch.ts'],
    ['codec/frame/decode-frame.ts', '../index.ts'],
    ['codec/layout/tape.ts', '../../app/main.tsx'],
    ['codec/layout/tape.test.ts', '../../app/main.tsx'],
    ['codec/layout/tape.ts', '../../scripts/serve.mjs'],
    ['codec/layout/tape.ts', '../testdata/vectors.ts'],
    ['codec/layout/tape.ts', '../somewhere/else.ts'],
    ['codec/somewhere/else.ts', '../bytes/hex.ts'],
    ['codec/diagnose/hypotheses/size.ts', '../cause/doubts.ts'],
    ['codec/diagnose/diagnosis.ts', './remarks.ts'],
    ['codec/input/model/source-text.ts', '../long/strays.ts'],
    ['codec/input/unwrap/unwrap.ts', '../tools/tool-output.ts'],
    ['codec/input/loose.ts', './model/claims.ts'],
    ['codec/diagnose/loose.ts', './meter.ts'],
    ['codec/analysis/model/sight.ts', '../findings/rule.ts'],
    ['codec/bytes/hex.ts', 'node:buffer'],
    ['codec/bytes/hex.ts', 'fs'],
    ['codec/index.ts', 'react'],
    ['codec/index.ts', 'react-dom/client'],
    ['app/viewer/grid/byte-grid.tsx', '../../../codec/layout/tape.ts'],
    ['app/viewer/grid/byte-grid.tsx', 'node:fs'],
    ['app/document/byte-document.ts', '../viewer/grid/byte-grid.tsx'],
    ['app/pages/api/api-page.tsx', '../conversation/conversation-page.tsx'],
    ['app/pages/api/api-page.tsx', '../../page-table.tsx'],
    ['app/shell/page-table.tsx', '../pages/api/api-page.tsx'],
    ['app/ui/button.tsx', '../text/format-value.ts'],
    ['app/somewhere/else.ts', '../ui/button.tsx'],
    ['cli/commands/decode.ts', '../../codec/layout/tape.ts'],
    ['cli/commands/decode.ts', '../../app/main.tsx'],
    ['cli/commands/decode.ts', '../../scripts/serve.mjs'],
    ['cli/commands/send.ts', './decode.ts'],
    ['cli/main.ts', './commands/decode.ts'],
    ['cli/tests/run.test.ts', '../commands/decode.ts'],
    ['cli/input/read-inputs.ts', '../listing/printer.ts'],
    ['cli/commands/send.ts', '../testing/fake-io.ts'],
    ['cli/loose.ts', './process/io.ts'],
    ['codec/catalog/apis.ts', '../../cli/process/folders.ts'],
    ['cli/main.ts', 'pako'],
    ['cli/main.ts', 'fs'],
    ['codec/index.ts', '../cli/run.ts'],
  ])('%s may not import %s', (file, specifier) => {
    expect(importObjection(file, specifier)).toBeTypeOf('string')
  })

  it.each([
    ['codec/layout/tape.ts', './shape.ts'],
    ['codec/layout/tape.ts', '../bytes/hex.ts'],
    ['codec/message/decode.ts', '../layout/tape.ts'],
    ['codec/diagnose/cause/doubts.ts', '../hypotheses/probe.ts'],
    ['codec/catalog/index.ts', './generated/facts.ts'],
    ['codec/index.ts', './frame/decode-frame.ts'],
    ['codec/records/decompress.ts', 'pako'],
    ['codec/layout/tape.test.ts', '../index.ts'],
    ['codec/layout/tape.test.ts', 'node:fs'],
    ['codec/testdata/vectors.ts', 'node:fs'],
    ['scripts/catalog/generate.mjs', 'node:fs'],
    ['app/viewer/grid/byte-grid.tsx', '../../../codec/index.ts'],
    ['app/viewer/grid/byte-grid.tsx', 'react'],
    ['app/viewer/grid/byte-grid.tsx', '../../document/selection.ts'],
    ['app/pages/api/api-page.tsx', '../../routing/router.ts'],
    ['app/pages/api/api-page.tsx', './exchange.ts'],
    ['app/page-table.tsx', './pages/api/api-page.tsx'],
    ['scripts/site/static-pages.ts', '../../codec/index.ts'],
    ['cli/commands/decode.ts', '../../codec/index.ts'],
    ['cli/commands/decode.ts', '../process/io.ts'],
    ['cli/run.ts', './commands/decode.ts'],
    ['cli/input/coverage.test.ts', '../testing/fake-io.ts'],
    ['cli/run.ts', '../package.json'],
    ['cli/main.ts', 'node:util'],
    ['cli/tests/run.test.ts', 'vitest'],
  ])('%s may import %s', (file, specifier) => {
    expect(importObjection(file, specifier)).toBeUndefined()
  })

  it('lets each layer import all those before it and none after it', () => {
    const folders = CODEC_LAYERS.filter((layer) => layer !== 'index')
    folders.forEach((from, rank) => {
      const allowed = folders.filter(
        (to) => importObjection(`codec/${from}/model/a.ts`, `../../${to}/model/b.ts`) === undefined,
      )
      expect(allowed).toEqual(folders.slice(0, rank + 1))
    })
  })
})

it('has a layer for each entry of cli/, and ARCHITECTURE.md lists them in order', () => {
  expect(listFolder('cli').toSorted()).toEqual(CLI_LAYERS.toSorted())
  const table = /^\| In `cli\/`.*?\n\n/ms.exec(readFileSync('ARCHITECTURE.md', 'utf8'))![0]
  expect(table.match(/(?<=^\| `)\w+/gm)).toEqual(CLI_LAYERS.slice(0, CLI_LAYERS.indexOf('help.ts')))
})
