/** The "Compare with" menu of a frame, and the functions that open the compare page. */
import { createStore, useStore } from 'zustand'
import { exampleFrame, getApi, specLabel } from '../../../codec/index.ts'
import { NO_FORMATS, type DocumentSource } from '../../document/source.ts'
import type { MenuItem } from '../../ui/menu-content.tsx'
import { say } from '../../ui/messages.ts'
import { completeFrame, isOpenable, isWholeFrame, type WholeFrame } from '../share/open-exchange.ts'
import { COMPARE_HREF, navigate } from '../../routing/router.ts'
import { convertFrame, nameSides, refuseStep } from './convert-frame.ts'

/**
 * The frame that the user has marked. It outlives pages, so that frames of different captures or pastes can be
 * compared.
 */
const markStore = createStore<{ readonly marked?: DocumentSource }>()(() => ({}))

/** Shows a frame beside its previous version, or the first version beside the second. `partner` is its response or request. */
export function compareVersions(frame: WholeFrame, partner?: DocumentSource): void {
  const { apiKey, version } = frame.spec
  const isFirst = version === getApi(apiKey)!.versions.lo
  const otherVersion = isFirst ? version + 1 : version - 1
  const whole = partner && isWholeFrame(partner) ? partner : undefined
  const [request, response] = frame.spec.side === 'request' ? [frame, whole] : [whole, frame]
  const otherRequest = request && convertFrame(request, otherVersion)
  const otherResponse = response && convertFrame(response, otherVersion, otherRequest?.bytes)
  const [other, otherPartner = whole] =
    frame === request ? [otherRequest, otherResponse] : [otherResponse, otherRequest]
  if (!other) return refuseStep(nameSides([frame.spec.side]), otherVersion)
  const inOrder = <T,>(own: T, converted: T): [T, T] => (isFirst ? [own, converted] : [converted, own])
  const [a, b] = inOrder(frame, other)
  navigate(COMPARE_HREF, { a, b, otherSide: whole && otherPartner ? inOrder(whole, otherPartner) : [] })
}

/** Another frame of the page that has the same API and side. */
export interface PeerFrame {
  /** Such as `The frame in line 3`. */
  readonly label: string
  readonly source: DocumentSource
  /** Whether it comes first on the page, and so becomes A. */
  readonly isEarlier: boolean
}

/** The items that compare a frame. `original` is the frame before any edit. */
export function useCompareItems(
  frame: DocumentSource,
  original: DocumentSource,
  peers: readonly PeerFrame[],
): MenuItem[] {
  const { marked } = useStore(markStore)
  const compareWith = (a: DocumentSource): void => navigate(COMPARE_HREF, { a, b: frame })
  const mark = (): void => {
    markStore.setState({ marked: frame })
    say('This frame is marked. Now choose Compare with on the other frame')
  }
  const compareWithPeer = ({ source, isEarlier }: PeerFrame): void =>
    navigate(COMPARE_HREF, isEarlier ? { a: source, b: frame } : { a: frame, b: source })
  const onlyPeer = peers.length === 1 ? peers[0] : undefined
  const others: MenuItem[] = [
    ...(onlyPeer ? [] : peers.map((peer) => ({ label: peer.label, onSelect: () => compareWithPeer(peer) }))),
    ...(marked
      ? [{ label: 'The marked frame', hint: specLabel(marked.spec), onSelect: () => compareWith(marked) }]
      : []),
    {
      label: 'Another frame…',
      onSelect: () => navigate(COMPARE_HREF, { a: frame, b: onlyPeer?.source, showsInputs: true }),
    },
    { label: 'The unedited original', onSelect: () => compareWith(original) },
  ]
  if (isWholeFrame(frame)) {
    const { format, apiKey, side, version } = frame.spec
    const api = getApi(apiKey)!
    const spec = { format, apiKey, side, version }
    others.push({
      label: 'The example',
      onSelect: () => compareWith({ bytes: exampleFrame(api, side, version), spec, formats: NO_FORMATS }),
    })
  }
  const { lo = 0, hi = 0 } = isOpenable(frame) ? getApi(frame.spec.apiKey!)!.versions : {}
  if (hi > lo) others.push({ label: 'Another version', onSelect: () => compareVersions(completeFrame(frame)!) })
  const marking = { label: 'Mark this frame', onSelect: mark }
  const submenu = { label: 'Compare with', groups: [{ items: others }, { items: [marking] }] }
  return onlyPeer
    ? [{ label: `Compare the two ${frame.spec.side ?? 'frame'}s`, onSelect: () => compareWithPeer(onlyPeer) }, submenu]
    : [submenu]
}
