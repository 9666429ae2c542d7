import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { stateFile } from './state-file.ts'

it('is in the folder for state, and an empty variable does not name a folder', async () => {
  const home = await mkdtemp(join(tmpdir(), 'state-'))
  const inHome = join(home, '.local', 'state', 'wirescope', 'a')
  expect(stateFile({ XDG_STATE_HOME: home, HOME: '/nothing' }, 'a')).toBe(join(home, 'wirescope', 'a'))
  for (const env of [{ HOME: home }, { USERPROFILE: home }, { HOME: home, XDG_STATE_HOME: '' }])
    expect(stateFile(env, 'a')).toBe(inHome)
  for (const env of [{}, { HOME: '' }, { HOME: '', XDG_STATE_HOME: '' }]) expect(stateFile(env, 'a')).toBeUndefined()
  await rm(home, { recursive: true })
})
