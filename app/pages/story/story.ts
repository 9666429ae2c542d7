/**
 * The format of a story. Each file in `stories/` exports one as its default. The build resolves it against its recordings
 * (`resolve/`), so a story names no frame numbers and no values, and stays true for a new recording.
 *
 *     npm run story -- group/eager               the resolved story as text
 *     npm run story -- --arrows group-eager      every arrow of a recording
 *     npm run story -- --arrows group-eager 57   the fields of its frame 57
 *
 * Arrows. A step names its arrows, and each is the first match after the last arrow of the step before. Within a step they are
 * drawn in the order of the recording, so put arrows that race into one step. No other arrows are drawn.
 *
 *     arrows: {
 *       join: { request: 'JoinGroup', from: 'shipping-2', where: { MemberId: '' }, withResponse: true },
 *       again: { request: 'JoinGroup', from: 'shipping-2', after: 'join' },
 *       joined: { responseTo: 'again' },
 *     }
 *
 * Names hold in the whole variant. `join.response` and `joined.request` are the other side of an exchange, drawn or not.
 *
 * Fields. A selector is the end of a path, and may skip parts: `HighWatermark`, `Assignments[1].Partitions[0]`. A leading
 * part without an index matches every element. `where` needs any match, text takes the first, and `bytes` shows all. An array's
 * value is its length.
 * A whole path, such as `body.GenerationId`, matches only itself.
 *
 * Text. `{join.MemberId}` is a field's value, `{join.response.ErrorCode:name}` its meaning, `:word` spells a number, and `:list`
 * gives all matches or elements as "0, 1 and 2" (app/text/fill-text.ts has more forms). An arrow also has `{join.from}`,
 * `{join.to}`, `{join.size}`, `{join.version}` and `{join.latency}`. `{gap}` is one of the variant's `values`. Placeholders work
 * in all texts, in `from`, `to`, `partition`, `state` and `lanes`, and in the strings of `where`.
 * Markup is `code` in backticks, [a page](/api/SyncGroup/) and [an entry of the reference](errors/#NOT_COORDINATOR).
 */
import type { Layout } from '../../../codec/index.ts'

export interface Story {
  /** Its folder under `learn/`, and the name of its file. */
  readonly id: string
  /** A statement that the search also knows it by, such as `A second consumer joins`. Its name is in app/text/course.ts. */
  readonly title: string
  /** A search for one of these terms lists the story before fields and settings. */
  readonly keywords: readonly string[]
  /** The first is at `learn/ID/`, the others at `learn/ID/VARIANT/`. */
  readonly variants: readonly [Variant, ...Variant[]]
}

export interface Variant {
  readonly id: string
  /**
   * The variant's name in the switch between variants, such as `Cooperative`. A story with one variant has no switch.
   */
  readonly label: string
  /** `group-eager` for public/captures/stories/group-eager.pcap.gz. */
  readonly recording: string
  /** From left to right: a party, and its role in two or three words. Every party with an arrow needs one; five fit well. */
  readonly lanes: readonly (readonly [party: string, role: string])[]
  /** The sections of the state panel, for every step that has no `state` of its own. */
  readonly state: readonly StateSectionName[]
  /** The label of a record's cell in the offset strip: by default its key, or its value if it has no key. */
  readonly cells?: 'key' | 'value' | 'key=value'
  /** The arrows' labels omit the clauses that begin with one of these texts, such as `sequence` or `orders-0`. */
  readonly omit?: readonly string[]
  /** Computed values for placeholders, by name. */
  readonly values?: Readonly<Record<string, (arrow: ArrowLookup) => string | number>>
  /** The problem, in paragraphs. */
  readonly intro: readonly string[]
  /** Six to twelve; `stories.landing.test.ts` checks it. */
  readonly steps: readonly StoryStep[]
  readonly ending: Ending
}

export interface Ending {
  /** Paragraphs: the answer in short, and what goes wrong without the mechanism. */
  readonly text: readonly string[]
  /** In an effect, `{default}` is the setting's default from the table of settings. */
  readonly settings: readonly (readonly [name: string, effect: string])[]
}

/**
 * Names a section of the state panel. `producer:` takes a client id, `transaction:` a transactional id, `share:` a
 * share group.
 */
export type StateSectionName = `${'group' | 'partition' | 'transaction' | 'producer' | 'share'}:${string}` | 'quorum'

export interface StoryStep {
  /** The step's anchor in URLs, so it must not change after a release. `intro` and `end` are reserved. */
  readonly id: string
  readonly title: string
  /** Two or three sentences. */
  readonly text: string
  /** A line in the diagram before the arrows, for what does not cross the wire: `The cleaner runs`. */
  readonly note?: string
  /** The step's arrows, by name. They are searched for in this order. */
  readonly arrows: Readonly<Record<string, ArrowQuery>>
  /** The fields that show the step's point, in one or two frames. */
  readonly bytes: readonly BytesQuery[]
  /** Replaces the variant's `state`. A section about which nothing is known yet is left out. */
  readonly state?: readonly StateSectionName[]
  /** The name of a Produce request that the leader appends, but never responds to. The strip shows its record as inferred. */
  readonly unacknowledged?: string
  /** The id of the last step under the partition's former leader. The strip then compares the two leaders' logs. */
  readonly formerLeaderAt?: string
  /**
   * Names of APIs, errors and settings, finding codes such as `duplicate-records`, and conditions of error answers
   * such as `poll-timeout`. Their pages link to this step.
   */
  readonly explains?: readonly string[]
}

export interface BytesQuery {
  /** The name of the arrow whose frame is shown, such as `join` or `join.response`. */
  readonly of: string
  /** Selectors of the fields to outline. A struct or array is shown with all that is in it. */
  readonly fields: readonly string[]
  /** Selectors of fields that are shown without an outline. */
  readonly context?: readonly string[]
}

/**
 * The values that a frame's fields must have, by selector. They are compared as text; an error code also equals its
 * name.
 */
export type Where = Readonly<Record<string, string | number | boolean | null | ((value: unknown) => boolean)>>

interface DrawingOptions {
  /** Replaces the words after the API's name, with values in backticks: 'owns `{join.OwnedPartitions:word}` partitions'. */
  readonly label?: string
  /** Selectors and the label see only this partition of the frame: `orders-0`. A frame without it does not match. */
  readonly partition?: string
  /** For a request: draws a bar up to its response, even if that comes quickly. */
  readonly isHeld?: true
}

interface ArrowSearch extends DrawingOptions {
  /** Parties as the diagram names them: a client id, `Broker 2`, `Proxy`, or `{join.to}`. */
  readonly from?: string
  readonly to?: string
  /** Excludes senders or receivers, as for "the other follower". */
  readonly notFrom?: string | readonly string[]
  readonly notTo?: string | readonly string[]
  /** The match must also come after this arrow. */
  readonly after?: string
  /**
   * Starts the search after this arrow of the previous step, for an arrow that races with the rest of that step. A
   * match that comes before the end of that step is drawn in it.
   */
  readonly since?: string
  /** Takes the last match before this arrow, which must be named earlier. */
  readonly before?: string
}

interface FrameSearch extends ArrowSearch {
  readonly where?: Where
  /** Like `where`, but for the other frame of the exchange. */
  readonly partner?: Where
  readonly test?: (candidate: Arrow, arrow: ArrowLookup) => boolean
}

export type ArrowQuery =
  | (FrameSearch & {
      /** An API's name. */
      readonly request: string
      /** Draws its response in this step too. A string is the label of that response. */
      readonly withResponse?: boolean | string
    })
  | (FrameSearch & { readonly response: string })
  | (DrawingOptions & { readonly responseTo: string })
  | (DrawingOptions & { readonly requestOf: string })
  /** The end of a connection; `from` is who closed it. A string is the arrow's title, such as `Connection refused`. */
  | (ArrowSearch & { readonly close: true | string })

/** An arrow of the recording. */
export interface Arrow {
  readonly from: string
  readonly to: string
  /** Seconds since the start of the recording. */
  readonly time: number
  /** Throws for a close. */
  readonly layout: Layout
  /** The value of the first match, with 64-bit integers as numbers and bytes as text; undefined without one. */
  get(selector: string): unknown
  all(selector: string): unknown[]
}

export type ArrowLookup = (name: string) => Arrow
