/** Runs before each file of component tests. */
import { cleanup, configure } from '@testing-library/react'
import { afterAll, beforeEach, expect, vi } from 'vitest'
import { InThreadWorker } from './in-thread-worker.ts'
import { watchLooseTexts } from './loose-texts.ts'

// No test may fail because a machine is slow.
configure({ asyncUtilTimeout: Number(process.env['TEST_WAIT_MS'] ?? 60_000) })

Object.assign(globalThis, { Worker: InThreadWorker })

// happy-dom loads no fonts.
Object.assign(document, { fonts: new EventTarget() })

// happy-dom ignores the page's base element.
Object.defineProperty(HTMLAnchorElement.prototype, 'href', {
  get(this: HTMLAnchorElement) {
    const href = this.getAttribute('href')
    return href === null ? '' : new URL(href, document.querySelector('base')?.href ?? location.href).href
  },
})

beforeEach(() => {
  const stop = watchLooseTexts()
  return () => expect(stop(), 'A translator would break these texts: see app/ui/phrase.tsx').toEqual([])
})

// A page starts to load other pages' code when it is idle. An import that outlives its test file fails the next one.
afterAll(() => vi.dynamicImportSettled())

// The files share one document.
afterAll(cleanup)
