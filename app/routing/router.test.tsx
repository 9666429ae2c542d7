import { act, renderHook } from '@testing-library/react'
import { expect, test } from 'vitest'
import { resetHistoryWrites } from './browser-history.ts'
import { absoluteUrl, beginVisits, listenForNavigation, useVisit } from './router.ts'

test('the router catches up with a Back that came before it listened', () => {
  resetHistoryWrites()
  history.pushState(null, '', absoluteUrl('learn/'))
  const first = beginVisits()
  const { result, unmount } = renderHook(useVisit)
  act(() => listenForNavigation()())
  expect(result.current).toBe(first)
  history.replaceState({ document: 'earlier' }, '', absoluteUrl('compare/'))
  act(() => listenForNavigation()())
  expect(result.current).toMatchObject({ document: 'earlier', route: { page: 'compare' } })
  unmount()
})
