import { expect, it } from 'vitest'
import { criticalCss, withSheetsLast } from './critical-css.ts'

it('keeps every rule that can match the page', () => {
  const kept = 'p{a:1}.a .b{a:1}.x,.a{a:1}.a:not(.x){a:1}:is(.a,.x) p{a:1}[href$=".x"]{a:1}@keyframes k{0.5%{a:1}}'
  const css = `.x{a:1}${kept}.a.x{a:1}@media print{.x p{a:1}}@media screen{.x{a:1}.b{a:1}}`
  expect(criticalCss(css, '<p class="a b">')).toBe(`${kept}@media screen{.b{a:1}}`)
})

it('moves the style sheets to the end of the page, in their order, and requests them together', () => {
  const link = (name: string): string => `<link rel="stylesheet" href="./${name}">`
  const preload = (name: string): string => `<link rel="preload" as="style" href="./${name}">`
  expect(withSheetsLast(`${link('a')}${link('b')}<body>text</body>`, 'first')).toBe(
    `${link('first')}<body>text${preload('a')}${preload('b')}${link('a')}${link('b')}</body>`,
  )
})
