/** The title of every page, for the build and for the router. Each has "Kafka", which is what people search for. */
import type { SiteSection } from './reference/articles.ts'
import type { VariantInfo } from './stories.ts'

export type TitledPage =
  | { readonly page: keyof typeof FIXED_SUBJECTS }
  /** Without `version`, the one that the page opens with. */
  | { readonly page: 'api'; readonly name: string; readonly version?: number | undefined }
  | { readonly page: 'lesson'; readonly chapter: string }
  | {
      readonly page: 'story'
      readonly variant: VariantInfo
      readonly step?: string | undefined
    }
  | { readonly page: SiteSection; readonly id: string; readonly title: string }
  | { readonly page: 'capture'; readonly name: string | undefined }
  | { readonly page: 'embed'; readonly caption: string }

const FIXED_SUBJECTS = {
  front: 'Apache Kafka on the wire',
  course: 'Learn the Kafka protocol',
  compare: 'Compare Kafka frames and clients',
  releases: 'API versions by Kafka release',
  paste: 'Decode Kafka bytes',
  unknown: 'Page not found · Kafka on the wire',
  offline: 'Kafka on the wire',
}

export const pageTitle = (page: TitledPage): string =>
  page.page === 'front' ? `Wirescope · ${subjectOf(page)}` : `${subjectOf(page)} · Wirescope`

function subjectOf(page: TitledPage): string {
  switch (page.page) {
    case 'api':
      return `Kafka ${page.name}${page.version === undefined ? '' : ` v${page.version}`} request and response, byte by byte`
    case 'lesson':
      return `${page.chapter} · Kafka protocol lesson`
    case 'story':
      return [page.step, page.variant.title, 'Kafka step by step'].filter(Boolean).join(' · ')
    case 'reference':
      return referenceSubject(page.id, page.title)
    case 'manual':
      return `${page.title} · Kafka protocol tools`
    case 'exercises':
      return page.id === '' ? 'Kafka protocol exercises' : `${page.title} · Kafka protocol exercise`
    case 'capture':
      return page.name === undefined ? 'Kafka traffic' : `${page.name} · Kafka data`
    case 'embed':
      return `${page.caption} · Kafka frame`
    default:
      return FIXED_SUBJECTS[page.page]
  }
}

function referenceSubject(id: string, title: string): string {
  if (id.startsWith('apis/')) return `Kafka ${title} API: fields, versions and errors`
  // "Error codes" continues the phrase in lower case; "KIPs" does not.
  return `Kafka ${title.replace(/^[A-Z](?=[a-z])/, (first) => first.toLowerCase())}`
}
