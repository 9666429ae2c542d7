/** Keys that move the caret of a text field. On macOS, Home and End only scroll. */
const isMac = process.platform === 'darwin'

export const END_OF_LINE = isMac ? 'Meta+ArrowRight' : 'End'
export const END_OF_TEXT = isMac ? 'Meta+ArrowDown' : 'Control+End'
