/** How often the diagnosis undoes generated mistakes, and how long it takes. */
import { fileURLToPath } from 'node:url'
import { runnerImport } from 'vite'
import { diagnose } from '../build.mjs'
import { cpuTime, meetOtherBuild } from '../measure.mjs'

/** For each source of frames and each number of mistakes. */
const TRIALS = 1000
const TRIALS_PER_UNKNOWN_KIND = 300
const LOOP_LENGTHS = [1, 3, 30, 500]
/** For each kind of loop and each length. */
const LOOP_TRIALS = 200
const VERSION_TRIALS = 500
const SCHEMA_TRIALS = 1000
const NESTED_TRIALS = 200
const TIMED_TRIALS = 100
const SEED = 20270101

const importTestData = async (name) =>
  (await runnerImport(fileURLToPath(new URL(`../../codec/testdata/${name}.ts`, import.meta.url)))).module
const { exampleFrames, recordedFrames, generateTrials, isIdentified, isRestored, isSure } =
  await importTestData('diagnosis-trials')
const { countOneTooHigh, generateSlips, judgeFirstFix, MAX_WRONG_FIXES, SLIPS } = await importTestData('slip-trials')
const { generateLoopTrials, judgeLoopCause, LOOP_GOALS, MAX_LOOP_SURE_AND_WRONG } = await importTestData('loop-trials')
const { generateVersionSlips, judgeVersionSlip, VERSION_SLIPS } = await importTestData('version-slips')
const { generateSchemaTrials, judgeSchemaTrial, SCHEMA_SLIPS } = await importTestData('schema-trials')
const { carriedValues, generateNestedTrials, judgeNestedCause, staleTagSize } = await importTestData('nested-trials')
const { judgeCause, MAX_SURE_AND_WRONG, UNKNOWN_MISTAKES } = await importTestData('unknown-mistakes')

/** @type {(count: number, total?: number) => { value: number, unit: string }} */
const share = (count, total = TRIALS) => ({ value: (100 * count) / total, unit: '%' })

export function rows() {
  const sources = { examples: exampleFrames(), 'recorded frames': recordedFrames() }
  const all = []
  const restored = Object.entries(sources).flatMap(([source, frames]) =>
    [1, 2].flatMap((mistakes) => {
      const trials = [...generateTrials(frames, mistakes, TRIALS, SEED)]
      all.push(...trials)
      const right = trials
        .map(({ broken, known }) => diagnose(broken, known))
        .filter((diagnosis, i) => isRestored(trials[i], diagnosis))
      const isSingle = mistakes === 1
      const what = `${source}, ${isSingle ? 'one mistake' : 'two mistakes'}`
      return [
        { what: `first fix restores ${what}`, ...share(right.length), goal: isSingle ? 95 : 80, isLeast: true },
        {
          what: `right and sure: ${what}`,
          ...share(right.filter(isSure).length),
          ...(isSingle && { goal: 80, isLeast: true }),
        },
      ]
    }),
  )
  return [
    ...loops(sources['recorded frames']),
    ...restored,
    ...slips(sources['recorded frames']),
    highCounts(sources['recorded frames']),
    ...versionSlips(sources['recorded frames']),
    ...schemaSlips(sources['recorded frames']),
    ...nestedSlips(),
    ...unknownMistakes(sources['recorded frames']),
    ...withoutContext(all),
    ...times(Object.values(sources).flat()),
  ]
}

const LOOP_NAMES = { element: 'array element', record: 'record', batch: 'batch header' }

/** @param {readonly import('../../codec/testdata/diagnosis-trials.ts').SoundFrame[]} frames */
function loops(frames) {
  return Object.entries(LOOP_NAMES).flatMap(([loop, name]) =>
    LOOP_LENGTHS.flatMap((length) => {
      const counts = { right: 0, hedged: 0, sure: 0, none: 0 }
      let slowest = 0
      for (const trial of generateLoopTrials(frames, loop, length, LOOP_TRIALS, SEED)) {
        meetOtherBuild()
        const before = process.cpuUsage()
        const diagnosis = diagnose(trial.broken, trial.known)
        slowest = Math.max(slowest, cpuTime(before))
        counts[judgeLoopCause(loop, trial, diagnosis)]++
      }
      const what = `in every ${name} of ${length}`
      return [
        { what: `${what}: right cause`, ...share(counts.right, LOOP_TRIALS), goal: LOOP_GOALS[loop], isLeast: true },
        { what: `${what}: wrong and sure`, ...share(counts.sure, LOOP_TRIALS), goal: MAX_LOOP_SURE_AND_WRONG },
        ...(length === LOOP_LENGTHS.at(-1)
          ? [{ what: `${what}: slowest`, value: slowest, unit: 'ms', goal: 1000 }]
          : []),
      ]
    }),
  )
}

function slips(frames) {
  return SLIPS.flatMap(({ name, goal, slip }) => {
    const counts = { right: 0, wrong: 0, none: 0, certain: 0 }
    for (const trial of generateSlips(frames, slip, TRIALS, SEED)) {
      const diagnosis = diagnose(trial.broken, trial.known)
      const result = judgeFirstFix(trial, diagnosis)
      counts[result]++
      if (result === 'wrong' && diagnosis.explanations[0].fix && isSure(diagnosis)) counts.certain++
    }
    return [
      { what: `${name}: first fix is right`, ...share(counts.right), goal, isLeast: true },
      { what: `${name}: first fix is wrong`, ...share(counts.wrong), goal: MAX_WRONG_FIXES },
      { what: `${name}: wrong, and called the cause`, ...share(counts.certain) },
    ]
  })
}

/** @param {readonly import('../../codec/testdata/diagnosis-trials.ts').SoundFrame[]} frames */
function highCounts(frames) {
  const sure = [...generateSlips(frames, countOneTooHigh, TRIALS, SEED)].filter((trial) => {
    const diagnosis = diagnose(trial.broken, trial.known)
    return isRestored(trial, diagnosis) && isSure(diagnosis)
  })
  return { what: 'a count one too high: right and sure', ...share(sure.length), goal: 75, isLeast: true }
}

/** @type {(name: string, results: readonly string[], goal?: number) => import('../measure.mjs').Row[]} */
function causeRows(name, results, goal) {
  const shareOf = (result) => share(results.filter((one) => one === result).length, results.length)
  return [
    { what: `${name}: right cause`, ...shareOf('right'), ...(goal && { goal, isLeast: true }) },
    { what: `${name}: wrong, as a possible cause`, ...shareOf('hedged') },
    { what: `${name}: wrong and sure`, ...shareOf('sure') },
  ]
}

/** @param {readonly import('../../codec/testdata/diagnosis-trials.ts').SoundFrame[]} frames */
function versionSlips(frames) {
  return VERSION_SLIPS.flatMap((slip) => {
    const results = Array.from(generateVersionSlips(frames, slip, VERSION_TRIALS, SEED), (trial) =>
      judgeVersionSlip(slip, trial, diagnose(trial.broken, trial.known)),
    )
    return causeRows(slip.name, results, slip.goal)
  })
}

/** @param {readonly import('../../codec/testdata/diagnosis-trials.ts').SoundFrame[]} frames */
function schemaSlips(frames) {
  return SCHEMA_SLIPS.flatMap(({ name, kinds, goal }) => {
    const results = Array.from(generateSchemaTrials(frames, kinds, SCHEMA_TRIALS, SEED), (trial) =>
      judgeSchemaTrial(trial, diagnose(trial.broken, trial.known)),
    )
    return causeRows(name, results, goal)
  })
}

function nestedSlips() {
  const values = carriedValues()
  return [...SLIPS.slice(0, 2), { name: 'a stale size of a tagged field', slip: staleTagSize }].flatMap(
    ({ name, slip }) => {
      const results = Array.from(generateNestedTrials(values, slip, 3, NESTED_TRIALS, SEED), (trial) =>
        judgeNestedCause(trial, diagnose(trial.broken, trial.known)),
      )
      return causeRows(`in nested formats, ${name}`, results)
    },
  )
}

/** @param {readonly import('../../codec/testdata/diagnosis-trials.ts').SoundFrame[]} frames */
function unknownMistakes(frames) {
  const byKind = UNKNOWN_MISTAKES.map((kind) =>
    Array.from(generateSlips(frames, kind.slip, TRIALS_PER_UNKNOWN_KIND, SEED), (trial) =>
      judgeCause(kind, trial, diagnose(trial.broken, trial.known)),
    ),
  )
  const shareOf = (result, results = byKind.flat()) =>
    share(results.filter((one) => one === result).length, results.length)
  return [
    ...UNKNOWN_MISTAKES.map(({ name }, i) => ({
      what: `unknown, ${name}: wrong and sure`,
      ...shareOf('sure', byKind[i]),
    })),
    { what: 'all unknown mistakes: right cause', ...shareOf('right') },
    { what: 'all unknown mistakes: no cause', ...shareOf('none') },
    { what: 'all unknown mistakes: wrong, as a possible cause', ...shareOf('hedged') },
    { what: 'all unknown mistakes: wrong and sure', ...shareOf('sure'), goal: MAX_SURE_AND_WRONG },
  ]
}

function withoutContext(trials) {
  const counts = { right: 0, guess: 0, certain: 0 }
  for (const trial of trials) {
    const diagnosis = diagnose(trial.broken)
    counts[isIdentified(trial, diagnosis) ? 'right' : diagnosis.sure ? 'certain' : 'guess']++
  }
  return [
    { what: 'without context: right side, API and version', value: (100 * counts.right) / trials.length, unit: '%' },
    {
      what: 'without context: wrong and "certain"',
      value: (1000 * counts.certain) / trials.length,
      unit: 'in 1,000',
      goal: 1,
    },
  ]
}

function times(frames) {
  const large = frames.filter(({ bytes }) => bytes.length >= 800 && bytes.length <= 1300)
  const trials = [1, 2].flatMap((mistakes) => [...generateTrials(large, mistakes, TIMED_TRIALS, SEED)])
  return [true, false].flatMap((isKnown) => {
    const sorted = trials
      .map(({ broken, known }) => {
        meetOtherBuild()
        const before = process.cpuUsage()
        diagnose(broken, isKnown ? known : {})
        return cpuTime(before)
      })
      .sort((a, b) => a - b)
    return [50, 95].map((percent) => ({
      what: `diagnose 1 kB ${isKnown ? 'of a known API' : 'without context'}, p${percent}`,
      value: sorted[Math.floor((sorted.length * percent) / 100)],
      unit: 'ms',
      goal: 50,
    }))
  })
}
