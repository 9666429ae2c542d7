/** The name of the meta element that has the URL of the index of the site's text. */
export const TEXT_INDEX_META = 'search-text'
