/** A paste's list, its pane and `decode` name the same first problem. */
import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { runWith } from '../../cli/testing/fake-io.ts'
import { hexEncode } from '../../codec/index.ts'
import { generateTrials, type Trial } from '../../codec/testdata/diagnosis-trials.ts'
import { generateLoopTrials } from '../../codec/testdata/loop-trials.ts'
import { type Recorded, RECORDED } from '../../codec/testdata/recorded-frames.ts'
import { sweep } from '../../codec/testdata/levels.ts'
import { withRowLabels } from '../text/row-labels.ts'
import { find, findAll, renderApp, shownPaste, textOf } from '../testing/render-app.tsx'

const SEED = Number(process.env.TEST_SEED ?? 1 + Math.floor(Math.random() * 1e6))
const API_VERSIONS = '00000010001200000000006300066d792d617070'
const API_VERSIONS_RESPONSE = '00000010000000630000000000010012 00000004'
const HEARTBEAT = '00000017000c00000000000700016100016700000001 00036d2d31'
const FETCH =
  '0000003c0001000400000001000161ffffffff000001f40000000103200000000000000100066f72646572730000000100000000000000000000000000100000'
const fetchResponse = (batchLength: string) =>
  `000000fd00000001000000000000000100066f72646572730000000100000000000000000000000000030000000000000003ffffffff000000c70000000000000000000000${batchLength}0000000002ff7db2240000000000020000019cade211c00000019cade211e8ffffffffffffffffffffffffffff0000000372000000146f726465722d313030313c7b226974656d223a226b6574746c65222c227175616e74697479223a317d020c736f75726365067765625c001802146f726465722d313030323c7b226974656d223a22746561706f74222c227175616e74697479223a327d004000500401347b226e6f7465223a22636c6f73696e67206174206e6f6f6e227d00`

const lastRow = () =>
  within(screen.getByRole('listbox', { name: 'Found in the text' }))
    .getAllByRole('option')
    .at(-1)!

/** What the three say about the last frame of a text, once the page has its diagnosis. */
async function judge(text: string) {
  act(() => shownPaste().change({ input: text, pasted: 'all' }))
  await act(() => shownPaste().settled())
  fireEvent.click(await waitFor(lastRow))
  const { out } = await runWith(['decode'], text)
  const lines = out.slice(out.lastIndexOf('\nFrame ')).split('\n')
  const decode = lines.find((line) => /^(?:[\w ,]*[cC]auses?\b[^:]*|error|incomplete|warning): /.test(line))
  await waitFor(() => expect(find('.verdict').getAttribute('aria-busy')).toBe('false'))
  return {
    decode: decode && withRowLabels(decode),
    list: () => textOf(lastRow()),
    pane: () => textOf(findAll('.causes h3')[0] ?? find('.verdict p b')),
  }
}

const withoutHedge = (title: string) => title.replace(/^\w+ cause: |\.$/g, '').toLowerCase()

async function expectOneJudgement({ request, broken, mistakes }: Trial & Recorded) {
  // A whole exchange comes first, because a request and the frame that may answer it are shown without a list.
  const lines = [API_VERSIONS, API_VERSIONS_RESPONSE, ...(request ? [hexEncode(request)] : []), hexEncode(broken)]
  const { decode, list, pane } = await judge(lines.join('\n'))
  const name = `${mistakes}, seed ${SEED}: ${hexEncode(broken).slice(0, 400)}`
  if (!decode) {
    expect(list(), name).not.toMatch(/Warning|malformed/)
    return
  }
  await waitFor(() => {
    const title = pane().startsWith('Truncated') ? 'truncated' : withoutHedge(pane())
    expect(list().toLowerCase(), name).toContain(title)
    const [text] = findAll('.causes p').map((one) => one.textContent)
    // A warning's text is in the inspector, and a truncation has a sentence of its own.
    if (!text || title === 'truncated' || decode.endsWith(`: ${pane()}.`)) return
    expect(decode, name).toContain(text.split(/(?<=\.) /)[0])
  })
}

it('names one first problem of a damaged frame', { timeout: 300_000 }, async () => {
  await renderApp('?paste')
  for (const trial of generateTrials(RECORDED, 1, sweep(160), SEED)) await expectOneJudgement(trial)
})

it.each([1, 3, 500])('names one first problem of a mistake in each of %i elements', { timeout: 300_000 }, async (n) => {
  await renderApp('?paste')
  const trials = [...generateLoopTrials(RECORDED, 'element', n, sweep(n < 500 ? 32 : 16), SEED)]
  expect(trials).not.toEqual([])
  for (const trial of trials) await expectOneJudgement(trial)
})

it('names a wrong batch length, which without a diagnosis looks like a partial batch', async () => {
  await renderApp('?paste')
  const { decode, list, pane } = await judge([API_VERSIONS, FETCH, fetchResponse('c8')].join('\n'))
  expect(decode).toMatch(/batchLength.*200/)
  await waitFor(() => expect(pane()).toBe('Wrong batch length'))
  await waitFor(() => expect(list()).toMatch(/Wrong batch length · malformed/))
  expect(list()).not.toContain('partial')
})

it('warns of nothing in a sound response', async () => {
  await renderApp('?paste')
  const { decode, list, pane } = await judge([API_VERSIONS, FETCH, fetchResponse('bb')].join('\n'))
  expect([decode, pane()]).toEqual([undefined, 'Well-formed'])
  expect(list()).not.toMatch(/Warning|malformed/)
})

it.each([1440, 390])('fixes the correlation id of a response, at %i px', async (width) => {
  const user = await renderApp('?paste', { width, height: 900 })
  const box = screen.getByRole<HTMLTextAreaElement>('textbox', { name: 'Bytes in any form' })
  fireEvent.change(box, { target: { value: `${HEARTBEAT}\n00000006 00000008 0000` } })
  await screen.findAllByText('The correlation id is 8, but the request has 7.')
  await user.click(await screen.findByRole('button', { name: 'Apply fix' }))
  await waitFor(() => expect(box.value).toBe(`${HEARTBEAT}\n00000006 00000007 0000`))
})
