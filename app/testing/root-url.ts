/** Replaces app/routing/root-url.ts in component tests, where modules have file URLs. */
export const rootUrl: URL = new URL('/wirescope/', location.href)
