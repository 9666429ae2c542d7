/** The level from which a test runs: that of its tag, or else that of its file. */
import { type Level, LEVELS } from '../../codec/testdata/levels.ts'

/** Components, the built package, and our own tools. */
const LANDING_KINDS = /\.tsx$|^(?:e2e|scripts|bench)\//

/** A file's name can give its level, as `a.landing.test.ts` does. Otherwise its kind gives it. */
export const levelOfFile = (path: string): Level =>
  LEVELS.find((level) => path.includes(`.${level}.test.`)) ?? (LANDING_KINDS.test(path) ? 'landing' : 'quick')

/** The levels whose tests a run leaves out. */
export const levelsAbove = (level: Level): readonly Level[] => LEVELS.slice(LEVELS.indexOf(level) + 1)
