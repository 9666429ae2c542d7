/** kcat writes raw bytes. An editor or Windows PowerShell turns each into a character of a code page, which can be undone. */
import { REPLACEMENT_IN_TEXT } from '../strings/escapes.ts'

/** 0x80 to 0x9f. Some releases of Node decode Windows-1252 as Latin-1, which has control characters there. */
const WINDOWS_1252 = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ'

/** The characters from 0x80 on. The OEM code pages are those of the Windows console in the US and in Western Europe. */
const CODE_PAGES = {
  latin1: WINDOWS_1252,
  cp437:
    'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\xa0',
  cp850:
    'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\xad±‗¾¶§÷¸°¨·¹³²■\xa0',
}

export type CodePage = keyof typeof CODE_PAGES

export const isCodePage = (encoding: string): encoding is CodePage => encoding in CODE_PAGES

/** For a character outside ASCII. -1 if the code page lacks it. */
export function toByte(char: string, codePage: CodePage): number {
  if (codePage === 'latin1' && char <= '\xff') return char.charCodeAt(0)
  const index = CODE_PAGES[codePage].indexOf(char)
  return index < 0 ? -1 : 0x80 + index
}

/** In binary data: C1 controls, escaped bytes, and runs of signs and letters that no language has. */
const LATIN1_SIGNS =
  /[\x80-\x9f]|\\u00[89a-f][\da-f]|[^\0-\x7f]{4}|[\xa0\xa4\xa6\xa8\xac\xad\xaf\xb4\xb6\xb8\u02c6\u02dc]\\u000/i

/** Box drawing and mathematical signs in binary data, or what the first byte of an accented letter in UTF-8 becomes. */
export const hasOemSigns = (text: string): boolean =>
  /[\u2219-\u25a0]/.test(text) && (BINARY.test(text) || /[a-z"]├[^\0-\x7f─]/i.test(text))
const BINARY = /\\u00[01]/

/** The code page that the lines of kcat seem to be in. `unknown` if binary data has characters that show none. */
export function detectCodePage(text: string): CodePage | 'unknown' | undefined {
  if (!/[^\0-\x7f]|\\u00[89a-f]/i.test(text)) return undefined
  const lines = text.split('\n').filter((line) => line.includes('"payload"'))
  if (lines.some((line) => REPLACEMENT_IN_TEXT.test(line))) return undefined
  const chars = [...new Set(lines.join('').replace(/[\0-\x7f]+/g, ''))]
  const fits = (codePage: CodePage): boolean => chars.every((char) => toByte(char, codePage) >= 0)
  const binary = lines.filter((line) => BINARY.test(line))
  if (binary.some((line) => LATIN1_SIGNS.test(line)) && fits('latin1')) return 'latin1'
  const oem = lines.some(hasOemSigns) ? (['cp437', 'cp850'] as const).find(fits) : undefined
  return oem ?? (binary.some((line) => /[^\0-\x7f]/.test(line)) ? 'unknown' : undefined)
}
