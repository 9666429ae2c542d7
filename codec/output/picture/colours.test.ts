import { expect, test } from 'vitest'
import { COLOURS } from './colours.ts'

const apply = (matrix: number[], [x, y, z]: number[]) =>
  [0, 3, 6].map((i) => matrix[i]! * x! + matrix[i + 1]! * y! + matrix[i + 2]! * z!)
const linear = (hex: string) =>
  [...Buffer.from(hex.slice(1), 'hex')].map((byte) => ((byte / 255 + 0.055) / 1.055) ** 2.4)
const TO_LMS = [0.4122, 0.5363, 0.0514, 0.2119, 0.6807, 0.1074, 0.0883, 0.2817, 0.63]
const TO_OKLAB = [0.2105, 0.7936, -0.0041, 1.978, -2.4286, 0.4506, 0.0259, 0.7828, -0.8087]
/** More than twice the just noticeable difference that CSS Color 4 assumes in OKLab. */
const MIN_DISTANCE = 0.045

// Machado, Oliveira and Fernandes (2009), at full severity.
test.each([
  ['normal vision', [1, 0, 0, 0, 1, 0, 0, 0, 1]],
  ['protanopia', [0.152, 1.053, -0.205, 0.115, 0.786, 0.099, -0.004, -0.048, 1.052]],
  ['deuteranopia', [0.367, 0.861, -0.228, 0.28, 0.673, 0.047, -0.012, 0.043, 0.969]],
  ['tritanopia', [1.256, -0.077, -0.179, -0.078, 0.931, 0.148, 0.005, 0.691, 0.304]],
])('the fills of all regions differ with %s', (_, vision) => {
  for (const { regions } of Object.values(COLOURS)) {
    const fills = Object.values(regions).map(({ tint }) =>
      apply(TO_OKLAB, apply(TO_LMS, apply(vision, linear(tint))).map(Math.cbrt)),
    )
    const distances = fills.flatMap((a, i) => fills.slice(0, i).map((b) => Math.hypot(...a.map((x, k) => x - b[k]!))))
    expect(Math.min(...distances)).toBeGreaterThan(MIN_DISTANCE)
  }
})

test('in the dark theme, tagged fields are far from the red of errors', () => {
  const hue = (hex: string) => {
    const [, a, b] = apply(TO_OKLAB, apply(TO_LMS, linear(hex)).map(Math.cbrt))
    return (Math.atan2(b!, a!) * 180) / Math.PI
  }
  const { regions, unread } = COLOURS.dark
  for (const colour of [regions.tags.tint, regions.tags.prefix, regions.tags.line, regions.tags.text])
    expect(hue(unread.line) - hue(colour)).toBeGreaterThan(40)
})
