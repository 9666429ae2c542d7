/** The conditions of error answers, for tests outside the codec. */
import { FAMILIES } from '../explain/find-conditions.ts'

export const CONDITIONS: readonly string[] = FAMILIES.flatMap(({ conditions }) => conditions)