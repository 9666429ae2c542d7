/** The pages and reference entries that the search finds. */
import { listClientSettings } from '../../../codec/index.ts'
import { articleHref, REFERENCE } from '../../text/reference/articles.ts'
import { GLOSSARY, termId } from '../../text/reference/glossary.ts'
import { WIRE_TYPES } from '../../text/reference/wire-types.ts'
import { COMPARE_HREF, RELEASES_HREF } from '../router.ts'

export const SEARCHED_PAGES: readonly (readonly [name: string, href: string, about: string])[] = [
  ...REFERENCE.map(({ id, title, about }) => [title, articleHref('reference', id), about] as const),
  ...WIRE_TYPES.map(({ name, about }) => [name, `reference/types/#${name}`, about] as const),
  ...Object.entries(GLOSSARY).map(([term, about]) => [term, `reference/glossary/#${termId(term)}`, about] as const),
  ...listClientSettings()
    .filter(({ config }, i, all) => all.findIndex((other) => other.config === config) === i)
    .map(
      ({ config, api, path }) =>
        [config, `reference/settings/#${config}`, `Client setting for ${path.split('.').at(-1)!} in ${api}.`] as const,
    ),
  ['Exercises', 'exercises/', 'Practice on real requests.'],
  ['Compare', COMPARE_HREF, 'A diff of two frames, versions or clients.'],
  ['Kafka releases', RELEASES_HREF, 'The API versions of each release, for an upgrade.'],
  ['Manual', 'manual/', 'Installation, help and docs.'],
  ['CLI', 'manual/cli/', 'Decode, encode and summarise on the command line.'],
  ['Library', 'manual/library/', 'The codec for JavaScript and TypeScript.'],
  ['Tap', 'manual/tap/', 'A proxy that shows live traffic.'],
  [
    'Input formats',
    'manual/input-formats/',
    'Open a capture (pcap, pcapng, tcpdump), a hex dump, strace output or log segments.',
  ],
  ['Filters', 'manual/filters/', 'The filter syntax for captures.'],
  ['Avro and Protobuf', 'manual/records/', 'Decode values with schemas from files or a registry.'],
  ['Slides', 'manual/site/#slides', 'Pictures, embeds and the presentation mode.'],
]
