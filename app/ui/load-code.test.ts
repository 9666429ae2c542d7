import { beforeEach, describe, expect, it, vi } from 'vitest'
import { onFlushWrites } from './flush-writes.ts'
import { loadCode, LoadFailure, tryToLoad } from './load-code.ts'
import { closeMessage, messageStore } from './messages.ts'

const START = 'index-1.js'
const reload = vi.fn()
let html: string | undefined

/** A load that fails a given number of times, with Chromium's error message. */
function failing(times: number) {
  return vi.fn(() =>
    times-- > 0
      ? Promise.reject(new TypeError('Failed to fetch dynamically imported module: https://example.org/a.js'))
      : Promise.resolve('loaded'),
  )
}

const shown = () => messageStore.getState().open.at(-1)

async function press(label: string): Promise<void> {
  await expect.poll(() => shown()?.actions.map((action) => action.label)).toContain(label)
  const message = shown()!
  closeMessage(message.id)
  message.actions.find((action) => action.label === label)?.run()
}

beforeEach(() => {
  html = `<script type="module" crossorigin src="./assets/${START}"></script>`
  reload.mockReset()
  messageStore.setState({ open: [] })
  vi.useRealTimers()
  vi.stubGlobal('location', { origin: 'http://localhost', pathname: '/api/Fetch/', reload })
  vi.stubGlobal('document', { querySelector: (selector: string) => (selector.includes(START) ? {} : null) })
  for (const name of ['addEventListener', 'removeEventListener']) vi.stubGlobal(name, () => undefined)
  vi.stubGlobal('fetch', () =>
    html === undefined ? Promise.reject(new TypeError('Failed to fetch')) : Promise.resolve(new Response(html)),
  )
})

describe('tryToLoad', () => {
  it('loads once more where the server responds', async () => {
    const load = failing(1)
    expect(await tryToLoad(load)).toBe('loaded')
    expect(load).toHaveBeenCalledTimes(2)
  })

  it.each([
    ['the network is gone', undefined, 'unreachable', 1],
    ['another server responds, as that of a hotel', '<p>Please log in</p>', 'unreachable', 1],
    ['only the file is missing', `<script type="module" src="../../assets/${START}">`, 'same', 2],
    [
      'only a later script is newer',
      `<script type="module" src="./${START}"><script type="module" src="./codec-2.js">`,
      'newer',
      1,
    ],
    ['there is a newer release', '<script type="module" src="../../assets/index-2.js">', 'newer', 1],
  ])('says so when %s', async (_, response, site, times) => {
    html = response
    const load = failing(Infinity)
    await expect(tryToLoad(load)).rejects.toMatchObject({ site })
    expect(load).toHaveBeenCalledTimes(times)
  })

  it('leaves other errors as they are', async () => {
    const error = new RangeError('A value that does not fit')
    await expect(tryToLoad(() => Promise.reject(error))).rejects.toBe(error)
  })
})

describe('loadCode for something that the user requested', () => {
  it('continues when they retry, and prompts once for all that needs the same part', async () => {
    html = undefined
    const both = Promise.all([loadCode(failing(1), 'The search'), loadCode(failing(1), 'The search')])
    await expect.poll(() => shown()?.text).toBe('The search could not be loaded.')
    expect(messageStore.getState().open).toHaveLength(1)
    await press('Try again')
    expect(await both).toEqual(['loaded', 'loaded'])
  })

  it('offers to reload where the browser remembers the failure, after what was edited is written', async () => {
    const written = vi.fn(() => Promise.resolve())
    const stop = onFlushWrites(written)
    void loadCode(failing(Infinity), 'The menu')
    await press('Try again')
    await press('Reload')
    await expect.poll(() => reload).toHaveBeenCalledOnce()
    expect(written).toHaveBeenCalledOnce()
    stop()
  })

  it('offers nothing but to reload when there is a newer release', async () => {
    html = '<script type="module" src="../../assets/index-2.js">'
    void loadCode(failing(Infinity), 'The schema')
    await expect.poll(() => shown()?.text).toContain('a newer Wirescope')
    expect(shown()?.actions.map(({ label }) => label)).toEqual(['Reload'])
  })

  it('gives up when the message is closed', async () => {
    html = undefined
    const loading = loadCode(failing(Infinity), 'The inspector')
    await expect.poll(() => shown()).toBeDefined()
    shown()?.onClose?.()
    await expect(loading).rejects.toBeInstanceOf(LoadFailure)
  })
})

it('retries silently what the user did not request', async () => {
  vi.useFakeTimers()
  html = undefined
  const loading = loadCode(failing(3))
  await vi.runAllTimersAsync()
  expect(await loading).toBe('loaded')
  expect(messageStore.getState().open).toEqual([])
})
