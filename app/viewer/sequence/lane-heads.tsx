/** The names of the lanes of a sequence diagram, under the headings of their sections. */
import type { Lane } from '../../../codec/index.ts'
import { Phrase } from '../../ui/phrase.tsx'
import type { Geometry } from './geometry.ts'
import { countLines, fitName, LETTER_WIDTH, lettersIn } from './lane-names.ts'
import './sequence.css'

interface LaneHeadsProps {
  readonly lanes: readonly Lane[]
  readonly geometry: Geometry
  /** Splits a shared lane into one for each client. */
  readonly onExpand?: ((lane: Lane) => void) | undefined
}

const NAME_LINE = 14
const MAX_NAME_LINES = 6
const MAX_SECTION_LINES = 3
const UPRIGHT_LINE = 13
const [MIN_UPRIGHT_LETTERS, MAX_UPRIGHT_LETTERS] = [8, 24]
/** A section's heading is smaller than a name, and not bold. */
const SECTION_SCALE = 1.15

/** Upright names get the least height at which all are whole. */
function fitUpright(lanes: readonly Lane[], { pitch }: Geometry) {
  const lines = Math.max(1, Math.floor(pitch[0]! / UPRIGHT_LINE))
  const names = lanes.map(({ name, section, parties }) =>
    fitName(parties > 1 ? section.replace(/^group /, '') : name, MAX_UPRIGHT_LETTERS, lines),
  )
  const longestWord = Math.max(...names.flatMap((name) => name.split(/[ -]/).map(({ length }) => length + 1)))
  let letters = Math.min(MAX_UPRIGHT_LETTERS, Math.max(MIN_UPRIGHT_LETTERS, longestWord))
  while (letters < MAX_UPRIGHT_LETTERS && names.some((name) => countLines(name, letters) > lines)) letters++
  return { names, height: Math.ceil(letters * LETTER_WIDTH) + 4 }
}

function fitLevel(lanes: readonly Lane[], { pitch }: Geometry) {
  const names = lanes.map(({ name }, i) => fitName(name, lettersIn(pitch[i]!), MAX_NAME_LINES))
  const lines = Math.max(1, ...names.map((name, i) => countLines(name, lettersIn(pitch[i]!))))
  return { names, height: 6 + NAME_LINE * lines }
}

function fitSections(lanes: readonly Lane[], { x, pitch }: Geometry) {
  const edge = (lane: number, side: 1 | -1): number => x[lane]! + side * (pitch[lane]! / 2 - 4)
  const starts = lanes.flatMap(({ section }, i) => (section === lanes[i - 1]?.section ? [] : [i]))
  return starts.map((first, i) => {
    const [left, right] = [edge(first, -1), edge((starts[i + 1] ?? lanes.length) - 1, 1)]
    const { section } = lanes[first]!
    const letters = lettersIn((right - left + 4) * SECTION_SCALE)
    const short = section.length > letters ? section.replace(/^group | clients$/, '') : section
    const text = fitName(short, letters, MAX_SECTION_LINES)
    return { left, right, section, text, lines: countLines(text, letters) }
  })
}

export function LaneHeads({ lanes, geometry, onExpand }: LaneHeadsProps) {
  const { x, pitch, width, isUpright = false } = geometry
  const sections = isUpright ? [] : fitSections(lanes, geometry)
  const sectionHeight = NAME_LINE * Math.max(1, ...sections.map(({ lines }) => lines))
  const top = isUpright ? 4 : sectionHeight + 14
  const { names, height } = isUpright ? fitUpright(lanes, geometry) : fitLevel(lanes, geometry)
  return (
    <svg className="sequence lane-heads" width={width} height={top + height + 2} aria-hidden="true">
      {sections.map(({ left, right, section, text }) => (
        <g key={left}>
          <foreignObject x={left - 2} y={6} width={right - left + 4} height={sectionHeight}>
            <p className="lane-section" translate="no" title={section}>
              {text}
            </p>
          </foreignObject>
          <path className="lane-bracket" d={`M${left} ${top - 1}v-4H${right}v4`} />
        </g>
      ))}
      {lanes.map((lane, i) => (
        <foreignObject
          key={lane.id}
          x={x[i]! - pitch[i]! / 2}
          y={top}
          width={pitch[i]}
          height={height}
          onClick={lane.parties > 1 ? () => onExpand?.(lane) : undefined}
        >
          <p
            className={`lane-name ${lane.parties > 1 ? 'is-shared' : ''} ${isUpright ? 'is-upright' : ''}`}
            translate="no"
            title={[lane.name, lane.detail].filter(Boolean).join(': ')}
          >
            {names[i]}
          </p>
        </foreignObject>
      ))}
    </svg>
  )
}

const ROLE_LINE = 12
const MAX_ROLE_LINES = 10

/** The least height of the heads of `LaneRoles`. */
export const ROLES_HEIGHT = 50

/** The lane heads for a few lanes: each name over its `detail`, without sections. */
export function LaneRoles({ lanes, geometry: { x, pitch, width, isNarrow } }: LaneHeadsProps) {
  const lines = lanes.map(
    ({ name, detail }, i) => countLines(name, lettersIn(pitch[i]!)) + countLines(detail, lettersIn(pitch[i]!)),
  )
  const height = isNarrow ? Math.max(62, 8 + ROLE_LINE * Math.min(MAX_ROLE_LINES, Math.max(...lines))) : ROLES_HEIGHT
  return (
    <svg className="sequence lane-heads" width={width} height={height} aria-hidden="true">
      {lanes.map(({ id, name, detail }, i) => (
        <foreignObject key={id} x={x[i]! - pitch[i]! / 2} y={0} width={pitch[i]} height={height}>
          <Phrase as="p" className={isNarrow ? 'lane-role is-narrow' : 'lane-role'} title={`${name}: ${detail}`}>
            <b translate="no">{name}</b> {detail}
          </Phrase>
        </foreignObject>
      ))}
    </svg>
  )
}
