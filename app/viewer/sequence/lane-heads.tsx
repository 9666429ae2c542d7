/** The names of the lanes of a sequence diagram, under the headings of their sections. */
import { type Lane, shortenMiddle } from '../../../codec/index.ts'
import { type Geometry, lettersIn } from './geometry.ts'
import './sequence.css'

interface LaneHeadsProps {
  readonly lanes: readonly Lane[]
  readonly geometry: Geometry
  /** Splits a shared lane into one for each client. */
  readonly onExpand?: ((lane: Lane) => void) | undefined
}

/** A longer name loses its middle, since clients differ at the ends of their names. */
const UPRIGHT_LETTERS = 10

export function LaneHeads({ lanes, geometry, onExpand }: LaneHeadsProps) {
  const { x, pitch, width, headHeight, isUpright = false } = geometry
  const edge = (lane: number, side: 1 | -1): number => x[lane]! + side * (pitch[lane]! / 2 - 4)
  const starts = lanes.flatMap(({ section }, i) => (section === lanes[i - 1]?.section ? [] : [i]))
  return (
    <svg className="sequence lane-heads" width={width} height={headHeight} aria-hidden="true">
      {!isUpright &&
        starts.map((first, i) => {
          const [left, right] = [edge(first, -1), edge((starts[i + 1] ?? lanes.length) - 1, 1)]
          const { section } = lanes[first]!
          return (
            <g key={first}>
              <foreignObject x={left - 2} y={4} width={right - left + 4} height={17}>
                <p className="lane-section" title={section}>
                  {section.length * 5.6 > right - left + 4 ? section.replace(/^group | clients$/, '') : section}
                </p>
              </foreignObject>
              <path className="lane-bracket" d={`M${left} 27v-4H${right}v4`} />
            </g>
          )
        })}
      {lanes.map((lane, i) => (
        <foreignObject
          key={lane.id}
          x={x[i]! - pitch[i]! / 2}
          y={isUpright ? 4 : 28}
          width={pitch[i]}
          height={headHeight - (isUpright ? 6 : 30)}
          onClick={lane.parties > 1 ? () => onExpand?.(lane) : undefined}
        >
          <p
            className={`lane-name ${lane.parties > 1 ? 'is-shared' : ''} ${isUpright ? 'is-upright' : ''}`}
            title={[lane.name, lane.detail].filter(Boolean).join(': ')}
          >
            {isUpright && lane.parties > 1
              ? lane.section.replace(/^group /, '')
              : shortenMiddle(lane.name, isUpright ? UPRIGHT_LETTERS : 2 * lettersIn(pitch[i]!))}
          </p>
        </foreignObject>
      ))}
    </svg>
  )
}

const ROLE_LINE = 12
const MAX_ROLE_LINES = 10

/** Estimates the lines of a text that breaks after spaces and hyphens, and inside a word that is longer than a line. */
function countLines(text: string, width: number): number {
  const letters = Math.max(1, lettersIn(width) + 1)
  let [lines, used] = [0, letters]
  for (const { length } of text.match(/[^ -]+-?/g) ?? []) {
    if (used + length > letters) [lines, used] = [lines + Math.ceil(length / letters), length % letters || letters]
    else used += length
  }
  return lines
}

/** The lane heads for a few lanes: each name over its `detail`, without sections. */
export function LaneRoles({ lanes, geometry: { x, pitch, width, isNarrow } }: LaneHeadsProps) {
  const lines = lanes.map(({ name, detail }, i) => countLines(name, pitch[i]!) + countLines(detail, pitch[i]!))
  const height = isNarrow ? Math.max(62, 8 + ROLE_LINE * Math.min(MAX_ROLE_LINES, Math.max(...lines))) : 50
  return (
    <svg className="sequence lane-heads" width={width} height={height} aria-hidden="true">
      {lanes.map(({ id, name, detail }, i) => (
        <foreignObject key={id} x={x[i]! - pitch[i]! / 2} y={0} width={pitch[i]} height={height}>
          <p className={isNarrow ? 'lane-role is-narrow' : 'lane-role'} title={`${name}: ${detail}`}>
            <b>{name}</b> {detail}
          </p>
        </foreignObject>
      ))}
    </svg>
  )
}
