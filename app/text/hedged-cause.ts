/** The title of a cause that is not certain. A name at its start, such as CRC or ApiVersions, keeps its capitals. */
export const hedgeCause = (hedge: 'Possible' | 'Likely', title: string): string =>
  `${hedge} cause: ${title.replace(/^[A-Z](?=[a-z]+\b)/, (first) => first.toLowerCase())}`
