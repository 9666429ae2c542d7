/** Whether React has hydrated the prerendered HTML. The first render has to equal that HTML. */
import { useSyncExternalStore } from 'react'

const never = () => () => undefined

/** False in the build and in the first render over its HTML. */
export const useIsHydrated = (): boolean =>
  useSyncExternalStore(
    never,
    () => true,
    () => false,
  )
