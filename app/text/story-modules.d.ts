/** The modules that scripts/stories/story-modules.ts makes from the stories. Their importers give them types. */
declare module 'virtual:story-index' {
  const stories: unknown
  export default stories
}

/** A loader for each resolved variant, by story and variant id: `group/eager`. */
declare module 'virtual:story-loaders' {
  const loaders: Readonly<Record<string, () => Promise<{ readonly default: unknown }>>>
  export default loaders
}

/** The URL of a step, by the name of the API that it explains. Small enough for the first script. */
declare module 'virtual:story-links' {
  const links: Readonly<Record<string, string>>
  export default links
}

/** The folders of the stories under `learn/`, from the course's table. Small enough for the first script. */
declare module 'virtual:story-ids' {
  const ids: readonly string[]
  export default ids
}

/** What scripts/thumbnails/thumbnails.ts draws: `units`, `samples`, `steps` or `front`. */
declare module 'virtual:thumbnails/*' {
  const drawn: unknown
  export default drawn
}

/** The bytes of every preset of the course's figures. */
declare module 'virtual:figure-frames' {
  const encoded: unknown
  export default encoded
}
