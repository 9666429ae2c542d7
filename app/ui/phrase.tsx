/**
 * Prose that changes. A browser's translator replaces text nodes by its own, while React keeps the old ones: changing
 * such a node has no effect, and removing it or inserting before it throws (React's issue 11538). So the element is keyed
 * by its text, and replaced whole.
 *
 * What is inside is mounted again. In a control or a live region, and beside a button, wrap only the text.
 */
import { Children, createElement, isValidElement, type ComponentProps, type JSX, type ReactNode } from 'react'

/** Inline like a `span`, but the rules for spans do not match it. */
const UNSTYLED_TAG = 'ws-phrase'

type PhraseProps<Tag extends keyof JSX.IntrinsicElements> =
  | (ComponentProps<Tag> & { readonly as: Tag })
  | { readonly as?: undefined; readonly children: ReactNode }

/** The words of a node and their places among its elements. A component's words are its `text` or its children. */
function outline(node: unknown): string {
  if (typeof node === 'string' || typeof node === 'number') return `"${node}`
  if (Array.isArray(node)) return `[${node.map(outline).join('\0')}]`
  if (!isValidElement<{ text?: unknown; children?: unknown }>(node)) return ''
  const tag = typeof node.type === 'string' ? node.type : ''
  return `<${tag} ${node.key ?? ''}${outline(node.props.text)}${outline(node.props.children)}>`
}

const isEmpty = (children: ReactNode): boolean => Children.toArray(children).every((child) => child === '')

export function Phrase<Tag extends keyof JSX.IntrinsicElements = 'span'>({ as, ...props }: PhraseProps<Tag>) {
  // An empty wrapper would take a gap in a flex box, and defeat `:empty`.
  if (as === undefined && isEmpty(props.children)) return null
  return createElement<object>(as ?? UNSTYLED_TAG, { ...props, key: outline(props.children) })
}
