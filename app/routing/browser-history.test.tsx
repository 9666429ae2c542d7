import { act, screen } from '@testing-library/react'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { renderApp } from '../testing/render-app.tsx'
import { flushWrites } from '../ui/flush-writes.ts'
import { currentEntry, currentUrl, goBack, pushUrl, replaceUrl, resetHistoryWrites } from './browser-history.ts'
import { navigate } from './router.ts'

const refuse = (): never => {
  throw new DOMException('Too many calls', 'SecurityError')
}
const spyOnWrites = () => [vi.spyOn(history, 'pushState'), vi.spyOn(history, 'replaceState')]

afterEach(() => {
  resetHistoryWrites()
  vi.useRealTimers()
  vi.restoreAllMocks()
})

describe('history writes', () => {
  beforeEach(() => {
    history.pushState(null, '', '/wirescope/')
    resetHistoryWrites()
    vi.useFakeTimers()
  })

  it("stay under WebKit's limit while a key is held, and the last one arrives", () => {
    const writes = vi.spyOn(history, 'replaceState')
    for (let i = 1; i <= 1000; i++) {
      replaceUrl({ search: `exchange=${i}` })
      expect(currentUrl().search).toBe(`?exchange=${i}`)
      vi.advanceTimersByTime(30)
    }
    expect(writes.mock.calls.length).toBeLessThan(100)
    vi.runAllTimers()
    expect(location.search).toBe('?exchange=1000')
  })

  it.each([
    ['throws', refuse],
    ['ignores them', () => undefined],
  ])('are merged and retried if the browser %s', (_, reaction) => {
    for (const spy of spyOnWrites()) spy.mockImplementation(reaction)
    const { length } = history
    pushUrl('http://localhost/wirescope/compare/')
    replaceUrl({ hash: 'a' }, { document: 'one' })
    replaceUrl({}, { scrollY: 7 })
    vi.advanceTimersByTime(5000)
    expect(currentEntry()).toEqual({ document: 'one', scrollY: 7 })
    vi.restoreAllMocks()
    vi.runAllTimers()
    expect([location.href, history.state, history.length]).toEqual([
      'http://localhost/wirescope/compare/#a',
      { document: 'one', scrollY: 7 },
      length + 1,
    ])
  })

  it('are not delayed past leaving the page', async () => {
    for (let i = 1; i <= 50; i++) replaceUrl({ hash: String(i) })
    expect(location.hash).not.toBe('#50')
    await flushWrites()
    expect(location.hash).toBe('#50')
  })

  it('reach the old entry before a new one is added', () => {
    for (let i = 1; i <= 50; i++) replaceUrl({ hash: String(i) })
    const writes = vi.spyOn(history, 'replaceState')
    pushUrl('http://localhost/wirescope/compare/')
    vi.runAllTimers()
    expect(writes.mock.calls).toEqual([[null, '', 'http://localhost/wirescope/#50']])
    expect(location.href).toBe('http://localhost/wirescope/compare/')
  })
})

describe('the router', () => {
  it('opens a page and returns while the browser refuses every write', async () => {
    await renderApp('api/Heartbeat/')
    const back = vi.spyOn(history, 'back')
    for (const spy of spyOnWrites()) spy.mockImplementation(refuse)
    act(() => navigate('api/18/?v=1'))
    await screen.findByRole('button', { name: 'Version: v1' })
    expect(currentUrl().pathname).toBe('/wirescope/api/ApiVersions/')
    act(goBack)
    await screen.findByRole('button', { name: 'Version: v4' })
    expect([currentUrl().pathname, back.mock.calls]).toEqual(['/wirescope/api/Heartbeat/', []])
  })

  it.each(['//wirescope/', '//', '/wirescope//api/Heartbeat//'])('keeps the path %s on its own host', async (path) => {
    await renderApp(`http://localhost${path}?document=kept`)
    expect([location.origin + location.pathname, history.state]).toEqual([
      `http://localhost${path}`,
      { document: 'kept' },
    ])
    expect(location.search).not.toContain('document')
  })
})
