/** Assertions on the text of the page. They wait, and look for their elements again at each attempt. */
import { waitFor } from '@testing-library/react'
import { expect } from 'vitest'
import { expectText, find, findAll, textOf } from './render-app.tsx'

/** A selector, or a query. */
type Target<Found> = string | (() => Found)

const toMatcher = (text: string | RegExp): unknown => (typeof text === 'string' ? text : expect.stringMatching(text))

/** The first match has this text somewhere in it. */
export const expectToContain = (target: Target<HTMLElement>, text: string | RegExp): Promise<void> =>
  expectText(typeof target === 'string' ? () => find(target) : target, text)

/** There is one match for each text. A string must be the whole text. */
export const expectTexts = (target: Target<HTMLElement[]>, ...texts: (string | RegExp)[]): Promise<void> =>
  waitFor(() =>
    expect((typeof target === 'string' ? findAll(target) : target()).map(textOf)).toEqual(texts.map(toMatcher)),
  )

export const expectNone = (selector: string): Promise<void> => expectTexts(selector)
