/** A file that is dropped while the page still opens its URL belongs to the new visit, whichever visit is faster. */
import { act, renderHook } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { captureConversation } from '../../../features/conversation/conversation-store.ts'
import { openFiles } from '../../../features/conversation/open-files.ts'
import { rememberFiles } from '../../../features/conversation/stored-files.ts'
import { navigate, useVisit } from '../../../routing/router.ts'
import { openFromUrl } from './open-from-url.ts'

const DROPPED = [new File([], 'orders.pcap')]

/** Visits the URL of a capture, and drops a file before the page has looked for it. */
function dropEarly() {
  const open = vi.spyOn(captureConversation, 'open').mockReturnValue()
  onTestFinished(() => open.mockRestore())
  const { result } = renderHook(useVisit)
  act(() => navigate('?capture=orders.pcap'))
  const left = result.current
  act(() => openFiles(DROPPED))
  return { left, current: result.current, open }
}

it('does not give the dropped file to the visit that was left', async () => {
  const { left, current } = dropEarly()
  const found = [openFromUrl(left, AbortSignal.abort()), openFromUrl(current, new AbortController().signal)]
  expect(await Promise.all(found)).toEqual([false, true])
})

it('does not replace the dropped file with those of the visit that was left', async () => {
  const { left, open } = dropEarly()
  rememberFiles(left.document, [new File([], 'earlier.pcap')])
  await openFromUrl(left, AbortSignal.abort())
  expect(open.mock.lastCall?.[0]).toBe(DROPPED)
})
