/** Runs before each file of component tests. Workers run in the test's own thread. */
import { configure } from '@testing-library/react'
import '@vitest/web-worker'

// No test may fail because a machine is slow.
configure({ asyncUtilTimeout: Number(process.env['TEST_WAIT_MS'] ?? 60_000) })

// happy-dom ignores the page's base element.
Object.defineProperty(HTMLAnchorElement.prototype, 'href', {
  get(this: HTMLAnchorElement) {
    const href = this.getAttribute('href')
    return href === null ? '' : new URL(href, document.querySelector('base')?.href ?? location.href).href
  },
})
