/** The module that scripts/site/manual.ts makes from the README's table of pages. */
declare module 'virtual:manual-contents' {
  const pages: readonly { readonly id: string; readonly title: string; readonly about: string }[]
  export default pages
}
